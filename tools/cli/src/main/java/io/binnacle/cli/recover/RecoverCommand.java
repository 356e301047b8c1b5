package io.binnacle.cli.recover;

import static io.binnacle.base.text.ReportText.forShell;
import static io.binnacle.base.text.ReportText.printable;

import io.binnacle.base.Bytes;
import io.binnacle.base.FileFault;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.cli.status.ClusterCommands;
import io.binnacle.client.status.Surveyor;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.command.UrlCheck;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.member.state.commands.Member;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.Once;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;

/** {@code recover}: its help, its flags, and the order of its steps. */
public final class RecoverCommand {
    /** Leaves room for the revisions of the new cluster. */
    private static final long BUMP_MAX = 1L << 60;

    private final Invocation call;
    private final FlagValues flags;
    private final Path dataDir;
    private final Path wal;

    private RecoverCommand(Invocation call) {
        this.call = call;
        this.flags = call.flags();
        this.dataDir = call.console().file(flags.string("data-dir")).toAbsolutePath();
        String walDir = flags.string("wal-dir");
        this.wal = walDir.isEmpty()
                ? dataDir.resolve(DataLayout.WAL)
                : call.console().file(walDir);
    }

    /** The command, for a root that has etcdctl's connection flags. */
    public static Command command() {
        return new Command("recover", "Makes a new cluster from a survivor, when the quorum is lost for good")
                .describes("""
                    Turns the directory of a stopped member into a cluster of one, with all of its log and a
                    higher revision, so that watchers list again. The old data stays in DIRECTORY/quarantine-TIME.

                    Stop all survivors, and run it with --data-dir on each. It says where that log ends and what may be
                    lost, and changes nothing. Then run it on the survivor with the newest log, naming every other
                    member in --survivor or --lost. It refuses while any of them answers, and if a majority survives.

                    Exits with 0 if the directory is ready to be started, and with 1 otherwise. If it is interrupted,
                    run it again.\
                    """)
                .flags(
                        Flag.string("data-dir", "the survivor's data directory").offeringDirectories(),
                        Flag.string("wal-dir", "its WAL directory, if not the default")
                                .offeringDirectories(),
                        Flag.of(
                                FlagType.STRINGS,
                                "survivor",
                                "",
                                "where another survivor's log ends, as NAME=TERM/INDEX"),
                        Flag.of(FlagType.STRINGS, "lost", "", "the members that are lost for good"),
                        Flag.string("peer-urls", "the survivor's peer URLs, if they are new"),
                        Flag.of(FlagType.INT, "bump-revision", "1000000000", "how far to raise the revision"),
                        Flag.bool("ignore-open-ports", "go on although something listens at another member's peer URL"))
                .flags(Flag.string("name", "with --once: the name of this pod"))
                .flags(Once.flags())
                .requires("data-dir")
                .exactly(0)
                .runs(call -> new RecoverCommand(call).run());
    }

    private void run() throws CommandFailure, InterruptedException {
        long bump = flags.number("bump-revision");
        if (bump < 1 || bump > BUMP_MAX) throw CommandFailure.of(1, "--bump-revision must be from 1 to " + BUMP_MAX);
        String given = flags.string("peer-urls");
        List<String> peerUrls = given.isEmpty() ? List.of() : UrlCheck.list(given);
        Once once = Once.read(flags);
        Recovery recovery = new Recovery(dataDir, wal, once);
        try {
            if (once.isNamed()) {
                call.out().line(inPod(once, recovery, peerUrls, bump));
                return;
            }
            if (recovery.isHalfDone()) {
                report(recovery.finish());
                return;
            }
            Survivor survivor = read();
            recovery.tidy();
            if (survivor.others().isEmpty() && !survivor.membershipChanges()) {
                call.out().line(dataDir + " holds a cluster of one, which needs no recovery. Start the member.");
                return;
            }
            checkPeers(survivor);
            report(recovery.run(survivor, peerUrls.isEmpty() ? survivor.self().peerUrls() : peerUrls, bump));
            // Standbys come last, since each of the others needs the place of a learner for a while.
            for (Member other : survivor.others().stream()
                    .sorted(Comparator.comparing(Member::isStandby))
                    .toList()) {
                call.out()
                        .line(printable("    binnacle member " + (other.isStandby() ? "add-standby " : "replace ")
                                + forShell(Survivor.label(other))
                                + " --peer-urls=" + forShell(String.join(",", other.peerUrls()))
                                + (other.learner() && !other.isStandby() ? " --learner" : "")));
            }
        } catch (IOException failed) {
            throw CommandFailure.of(1, describe(failed));
        }
    }

    /**
     * The operator has chosen the survivor, and its member waits until no other runs, so the peers are not checked. An
     * empty volume is no error: it may have been replaced long after the restore, and the member must then join.
     */
    private String inPod(Once once, Recovery recovery, List<String> peerUrls, long bump)
            throws IOException, CommandFailure {
        if (recovery.isHalfDone()) recovery.finish();
        String skipped = once.skipped(dataDir);
        if (!skipped.isEmpty()) return skipped;
        if (Files.notExists(dataDir.resolve(DataLayout.DATABASE))) return dataDir + " holds no data to recover.";
        Survivor survivor = read();
        recovery.tidy();
        Recovery.Outcome outcome =
                recovery.run(survivor, peerUrls.isEmpty() ? survivor.self().peerUrls() : peerUrls, bump);
        return "Recovered, at revision " + outcome.revision() + ". The member starts once all other pods wait for it.";
    }

    private Survivor read() throws CommandFailure, IOException {
        Path database = dataDir.resolve(DataLayout.DATABASE);
        if (Files.notExists(database)) throw CommandFailure.of(1, database + " does not exist: check --data-dir");
        if (Files.notExists(wal)) throw CommandFailure.of(1, wal + " does not exist: check --wal-dir");
        new DataDirectory(dataDir).checkStopped();
        checkGuardFile();
        try {
            return Survivor.read(dataDir, wal);
        } catch (IOException unusable) {
            throw CommandFailure.of(
                    1,
                    describe(unusable) + ". Choose another survivor or a backup. To use the database without"
                            + " its log: etcdutl snapshot restore --skip-hash-check --bump-revision=1000000000"
                            + " --mark-compacted --data-dir=NEW_DIRECTORY " + database);
        }
    }

    /** Refuses a survivor whose guard file records damage or data loss, since no peer could repair it afterwards. */
    private void checkGuardFile() throws CommandFailure, IOException {
        Path guard = dataDir.resolve(DataLayout.GUARD);
        if (Files.notExists(guard)) return;
        String reason;
        try {
            Json json = Json.parse(Bytes.of(Files.readAllBytes(guard)));
            reason = json.get("damage").text() + json.get("amnesia").text();
        } catch (BadJson unreadable) {
            reason = unreadable.getMessage();
        }
        if ("".equals(reason)) return;
        throw CommandFailure.of(
                1,
                printable("this member distrusts its data (" + reason
                        + "). Choose another survivor or a backup. To use it all the same, first run: "
                        + DataPart.GUARD.command(dataDir)));
    }

    private static String describe(IOException failed) {
        return (failed instanceof FileSystemException named ? named.getFile() + ": " : "") + FileFault.reason(failed);
    }

    private void checkPeers(Survivor survivor) throws CommandFailure, InterruptedException {
        Surveyor surveyor = ClusterCommands.surveyor(call);
        List<String> endpoints = flags.given("endpoints") ? surveyor.config().endpoints() : List.of();
        PeerLiveness peers = PeerLiveness.of(survivor, surveyor, endpoints, !flags.bool("ignore-open-ports"));
        RecoveryCheck check = RecoveryCheck.of(survivor, peers, flags.strings("survivor"), flags.strings("lost"));
        call.out().print(check.report()).flush();
        String refusal = check.refusal();
        if (refusal != null) throw CommandFailure.of(1, "nothing was changed: " + printable(refusal));
    }

    private void report(Recovery.Outcome outcome) {
        Path old = outcome.oldData() == null ? dataDir.resolve("quarantine-…") : outcome.oldData();
        call.out()
                .line("Recovered, at revision " + outcome.revision() + ". The old data is in " + old + ".")
                .line("Start the member with its usual flags. Old members that return and reach it will exit.")
                .line("Then add members with binnacle member replace, one at a time.");
    }
}
