package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.base.MemberIds;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.Once;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.restore.RestoreProgress;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.stream.Stream;

/** {@code drill}: shows that a backup gives a member that serves, and how long that takes. It only reads the store. */
public final class DrillCommand {
    private final Invocation call;
    private final Archive archive;
    private final RestorePoint moment;
    private final CommandResult summary;
    private final Path server;

    private DrillCommand(Invocation call, Archive archive) throws CommandFailure {
        this.call = call;
        this.archive = archive;
        moment = RestorePoint.read(call.flags());
        summary = new CommandResult(call);
        server = server(call);
        if (call.flags().nanos("start-timeout") <= 0) throw Options.invalid("--start-timeout must be positive");
    }

    public static Command command() {
        return new Command("drill", "Rehearse a recovery: restore, start a member, read from it and clean up")
                .describes("""
                    Restores the newest state into --snapstore-temp-directory, starts a member on free loopback
                    ports, reads from it and reports the time. Only the drill's own certificate is admitted to that
                    member. Neither the store nor a running cluster is changed.\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(RestorePoint.flags())
                .flags(LeasePolicy.flags())
                .flags(
                        ProgressDisplay.FLAG,
                        Flag.bool(
                                "keep",
                                "leave the member running, and print its process, its directory and how to reach it"),
                        Flag.of(FlagType.STRING, "server", "etcd", "the server's program, Binnacle's or etcd's"),
                        Flag.of(FlagType.DURATION, "start-timeout", "30m0s", "how long the member may take to serve"))
                .exactly(0)
                .runs(ArchiveAction.ofExisting((call, archive) -> new DrillCommand(call, archive.source()).run()));
    }

    /** Looks for the program as a shell does, before the restore has taken its time. */
    private static Path server(Invocation call) throws CommandFailure {
        String name = call.flags().string("server");
        String folders = call.console().environment().getOrDefault("PATH", "");
        Stream<String> candidates = name.contains("/")
                ? Stream.of(name)
                : Arrays.stream(folders.split(":"))
                        .filter(each -> !each.isEmpty())
                        .map(each -> each + "/" + name);
        return candidates
                .map(each -> call.console().file(each).toAbsolutePath())
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst()
                .orElseThrow(() -> Options.invalid(
                        "a drill starts a member, but there is no program " + name + ": install it, or give --server"));
    }

    private void run() throws IOException, CommandFailure, InterruptedException {
        Path parent = ArchiveAction.tempDirectory(call).toAbsolutePath();
        if (call.flags().bool("keep")) {
            keep(parent);
        } else {
            try (Scratch scratch = Scratch.in(parent);
                    DrillMember member = new DrillMember(scratch.path())) {
                rehearse(member);
            }
        }
        summary.print(call.out());
    }

    /** The directory is no {@link Scratch}, which the next command would remove. */
    private void keep(Path parent) throws IOException, CommandFailure, InterruptedException {
        new SystemDisk().createDirectories(parent);
        Path directory = Files.createTempDirectory(parent, "etcdbrctl-drill-");
        boolean kept = false;
        try (DrillMember member = new DrillMember(directory)) {
            long pid = rehearse(member);
            summary.forPrograms("endpoint", member.clientUrl())
                    .put("process", pid)
                    .put("directory", directory.toString())
                    .put("toReach", member.export());
            member.keep();
            kept = true;
        } finally {
            if (!kept) new SystemDisk().deleteTree(directory);
        }
    }

    /** Returns the member's process id. */
    private long rehearse(DrillMember member) throws IOException, CommandFailure, InterruptedException {
        ProgressDisplay display = new ProgressDisplay(call);
        RestoreProgress progress = new RestoreProgress(display, display::note);
        long beganNanos = System.nanoTime();
        Restore.Result restored = new Restore(
                        archive, FoundingMembers.one(settings(member)), false, progress, Log.of(call)::warn)
                .to(moment);
        long restoredNanos = System.nanoTime();
        long pid = member.start(server, call.console().environment());
        Duration patience = Duration.ofNanos(call.flags().nanos("start-timeout"));
        long keys =
                member.read(restored.startRevision(), patience, call.console()).getCount();
        if (keys != restored.written().keys()) {
            throw new IOException("the restored member serves " + keys + " keys, but the backup has "
                    + restored.written().keys());
        }
        summary.put("timeline", restored.plan().timeline())
                .moment(restored.plan(), restored.revision(), restored.time())
                .size("database", restored.written().facts().sizeBytes())
                .put("keys", keys)
                .duration("restore", Duration.ofNanos(restoredNanos - beganNanos))
                .duration("start", Duration.ofNanos(System.nanoTime() - restoredNanos));
        return pid;
    }

    private RestoreSettings settings(DrillMember member) throws CommandFailure {
        return new RestoreSettings(
                member.dataDir(),
                null,
                DrillMember.NAME,
                DrillMember.NAME + "=" + member.peerUrl(),
                MemberIds.DEFAULT_TOKEN,
                member.peerUrl(),
                null,
                PlanReplayer.FETCHERS,
                false,
                0,
                new RestoreSettings.Bump.PastAll(),
                LeasePolicy.read(call.flags()),
                Once.NONE,
                RestoreSettings.Claim.DESCENDS);
    }
}
