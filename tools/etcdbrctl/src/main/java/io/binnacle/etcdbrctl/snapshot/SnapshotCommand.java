package io.binnacle.etcdbrctl.snapshot;

import io.binnacle.archive.journal.Item;
import io.binnacle.base.json.JsonObject;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.backup.Backup;
import io.binnacle.etcdbrctl.backup.BackupEvent;
import io.binnacle.etcdbrctl.backup.BackupListener;
import io.binnacle.etcdbrctl.backup.BackupSettings;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.etcdbrctl.defrag.Defragmenter;
import io.binnacle.etcdbrctl.report.BackupReport;
import io.binnacle.etcdbrctl.report.Failure;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.etcdbrctl.report.Worker;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.cluster.ClusterFlags;
import java.io.IOException;
import java.time.Instant;

/** {@code snapshot}: backs up a cluster until it is stopped, or once. */
public final class SnapshotCommand {
    private static final String NO_NEXT_DATE = "--schedule has no next date";

    private SnapshotCommand() {}

    public static Command command() {
        return new Command("snapshot", "Back up a cluster continuously, or once")
                .describes("""
                    Stores every change of the cluster within the delta period, and a full snapshot on a schedule.
                    Tests that the backups can be restored, and deletes those that a tested one replaces.
                    Goes on from what the store already holds.\
                    """)
                .example("  etcdbrctl snapshot --endpoints http://127.0.0.1:2379 --store-folder /var/backups/etcd")
                .flags(Flag.bool("once", "catch up, do what is due except defragmenting, and exit; for timers"))
                .flags(Flag.bool("full", "with --once, take a full snapshot even if none is due"))
                .flags(BackupFlags.flags())
                .flags(Monitor.flags())
                .flags(Defragmenter.flags())
                .exactly(0)
                .runs(SnapshotCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        OutputFormat format = OutputFormat.of(call.flags());
        boolean once = call.flags().bool("once");
        boolean full = call.flags().bool("full");
        if (full && !once) throw Options.invalid("--full needs --once");
        try (Backups backups = BackupFlags.open(call);
                Monitor monitor = Monitor.open(call)) {
            Defragmenter defragmenter = new Defragmenter(call, ClusterFlags.read(call), monitor);
            BackupSettings settings = backups.settings();
            BackupListener report = new BackupReport(monitor, backups.archive().location(), settings.takesDeltas());
            BackupListener listener = event -> {
                report.on(event);
                if (format == OutputFormat.JSON && event instanceof BackupEvent.Saved saved) {
                    print(call, saved.object());
                }
            };
            if (once) {
                runOnce(backups, listener, full);
                return;
            }
            requireCluster(backups, monitor);
            if (settings.bases().endsBy(Instant.now())) {
                if (!settings.takesDeltas()) {
                    runOnce(backups, listener, true);
                    throw CommandFailure.of(1, NO_NEXT_DATE + "; to take one snapshot and succeed, use --once --full");
                }
                monitor.log().warn(NO_NEXT_DATE + ", so deltas will pile up on one full snapshot");
            }
            try (Backup backup = backups.start(listener);
                    Worker _ = defragmenter.start(() -> true, () -> afterDefragmentation(backup, monitor))) {
                monitor.awaitStop();
            }
        } catch (IOException e) {
            throw CommandFailure.of(1, "Snapshotter failed with error: " + Log.describe(e));
        }
    }

    /** Each failure is in the log already. */
    private static void runOnce(Backups backups, BackupListener listener, boolean full)
            throws CommandFailure, InterruptedException {
        if (!backups.once(listener, full)) throw CommandFailure.silent(1);
    }

    /** Wrong settings must fail the start. Later outages are waited out. */
    private static void requireCluster(Backups backups, Monitor monitor) throws IOException, InterruptedException {
        try {
            backups.requireCluster();
        } catch (IOException e) {
            monitor.count(Failure.CLUSTER, Log.describe(e));
            throw new IOException("failed to get etcd latest revision: " + Log.describe(e), e);
        }
    }

    private static void afterDefragmentation(Backup backup, Monitor monitor) throws InterruptedException {
        try {
            backup.full(false, "the members were defragmented");
        } catch (IOException e) {
            monitor.log().warn("no full snapshot after the defragmentation: " + Log.describe(e));
        }
    }

    private static void print(Invocation call, Item object) {
        JsonObject line = new JsonObject()
                .put("name", object.path())
                .put("startRevision", object.first())
                .put("lastRevision", object.last())
                .put("storedBytes", object.storedBytes());
        call.out().line(line.toString()).flush();
    }
}
