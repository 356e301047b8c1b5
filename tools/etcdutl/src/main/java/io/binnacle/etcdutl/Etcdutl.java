package io.binnacle.etcdutl;

import io.binnacle.base.MemberIds;
import io.binnacle.base.Release;
import io.binnacle.command.Command;
import io.binnacle.command.Completion;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.NativeLine;
import io.binnacle.command.Program;
import io.binnacle.command.ProgramStyle;
import io.binnacle.command.ProgressBar;
import io.binnacle.command.WriteOut;
import java.util.List;

/** The etcdutl entry point and command table. */
public final class Etcdutl {
    private static final String API_VERSION = "3.7";

    private Etcdutl() {}

    /** Runs the program and exits the JVM with its exit code. */
    public static void main(String[] arguments) {
        Console console = Console.ofProcess();
        console.out().tolerateLoss();
        console.err().tolerateLoss();
        // everything is flushed, and there is nothing to wait for
        Runtime.getRuntime().halt(run(NativeLine.of(arguments), console));
    }

    /** Runs a command line and returns the exit code. */
    public static int run(List<String> arguments, Console console) {
        return new Program(root(), new ProgramStyle(false, false, "", List.of(), true), "").run(arguments, console);
    }

    private static Command root() {
        return new Command("etcdutl", "An administrative command line tool for etcd3.")
                .persistentFlags(
                        Flag.of(
                                FlagType.DURATION,
                                "timeout",
                                "10s",
                                "time to wait to obtain a file lock on db file, 0 to block indefinitely"),
                        WriteOut.FLAG,
                        ProgressBar.FLAG)
                .children(
                        new Command("defrag", "Defragments the storage of the etcd")
                                .flags(Flag.string(
                                                "data-dir",
                                                "Required. Defragments a data directory not in use by etcd.")
                                        .offeringDirectories())
                                .requires("data-dir")
                                .runs(Defrag::run),
                        new Command("snapshot", "Manages etcd node snapshots").children(restore(), status()),
                        hashkv(),
                        new Command("version", "Prints the version of etcdutl")
                                .runs(call -> call.out()
                                        .line("etcdutl version: " + Release.ETCD)
                                        .line("API version: " + API_VERSION)
                                        .line("Binnacle: " + Release.running())),
                        Completion.command("etcdutl", "Generate completion script"),
                        migrate(),
                        takeover());
    }

    /** Hidden so that the help text matches etcd's exactly. */
    private static Command takeover() {
        return new Command("check", "Checks the directory of a stopped member")
                .hide()
                .children(new Command("takeover", "Checks whether Binnacle can take over a member's directory")
                        .flags(
                                Flag.string("data-dir", "Path to the etcd data dir")
                                        .offeringDirectories(),
                                Flag.string("wal-dir", "Path to the WAL directory, if not the default")
                                        .offeringDirectories())
                        .requires("data-dir")
                        .runs(CheckTakeover::run));
    }

    private static Command status() {
        return new Command("status <filename>", "Gets backend snapshot status of a given file")
                .runs(SnapshotStatus::run);
    }

    private static Command hashkv() {
        return new Command("hashkv <filename>", "Prints the KV history hash of a given file")
                .flags(Flag.of(FlagType.INT, "rev", "0", "maximum revision to hash (default: latest revision)"))
                .exactly(1)
                .runs(HashKv::run);
    }

    private static Command restore() {
        return new Command(
                        "restore <filename> --data-dir {output dir} [options]",
                        "Restores an etcd member snapshot to an etcd directory")
                .flags(
                        Flag.string("data-dir", "Path to the output data directory")
                                .offeringDirectories(),
                        Flag.string("wal-dir", "Path to the WAL directory (use --data-dir if none given)")
                                .offeringDirectories(),
                        Flag.of(
                                FlagType.STRING,
                                "initial-cluster",
                                "default=http://localhost:2380",
                                "Initial cluster configuration for restore bootstrap"),
                        Flag.of(
                                FlagType.STRING,
                                "initial-cluster-token",
                                MemberIds.DEFAULT_TOKEN,
                                "Initial cluster token for the etcd cluster during restore bootstrap"),
                        Flag.of(
                                FlagType.STRING,
                                "initial-advertise-peer-urls",
                                "http://localhost:2380",
                                "List of this member's peer URLs to advertise to the rest of the cluster"),
                        Flag.of(FlagType.STRING, "name", "default", "Human-readable name for this member"),
                        Flag.bool(
                                "skip-hash-check",
                                "Ignore snapshot integrity hash value (required if copied from data directory)"),
                        Flag.of(
                                FlagType.UINT,
                                "initial-memory-map-size",
                                "10737418240",
                                "Initial memory map size of the database in bytes. It uses the default value if not"
                                        + " defined or defined to 0"),
                        Flag.of(
                                FlagType.UINT,
                                "bump-revision",
                                "0",
                                "How much to increase the latest revision after restore"),
                        Flag.bool(
                                "mark-compacted",
                                "Mark the latest revision after restore as the point of scheduled compaction"
                                        + " (required if --bump-revision > 0, disallowed otherwise)"))
                .runs(SnapshotRestore::run);
    }

    private static Command migrate() {
        return new Command(
                        "migrate",
                        "Migrates schema of etcd data dir files to make them compatible with different etcd version")
                .flags(
                        Flag.string("data-dir", "Path to the etcd data dir").offeringDirectories(),
                        Flag.string(
                                "target-version",
                                "Target etcd version to migrate contents of data dir. Minimal value 3.5. Format"
                                        + " \"X.Y\" for example 3.6."),
                        Flag.bool(
                                "force",
                                "Ignore migration failure and forcefully override storage version. Not recommended."))
                .requires("data-dir", "target-version")
                .runs(Migrate::run);
    }
}
