package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.backup.Backups;
import io.binnacle.etcdbrctl.defrag.Defragmenter;
import io.binnacle.etcdbrctl.initialize.Initializer;
import io.binnacle.etcdbrctl.kubernetes.SnapshotLeases;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.etcdbrctl.snapshot.BackupFlags;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.store.StoreFlags;
import java.io.IOException;

/** {@code etcdbrctl server}: prepares a member's starts, and takes the backups while that member leads. */
public final class ServerCommand {
    private ServerCommand() {}

    public static Command command() {
        return new Command("server", "Run beside a member: prepare its starts, and take backups while it leads")
                .describes("""
                    Runs beside a member, prepares its starts over HTTP, and takes backups while it leads.

                    ETCD_CONF names the etcd configuration file. In Kubernetes, also set POD_NAME and POD_NAMESPACE.\
                    """)
                .flags(ConfigFile.FLAG)
                .flags(ServerSettings.flags())
                .flags(ApiAccess.flags())
                .flags(BackupFlags.flags())
                .flags(Initializer.flags())
                .flags(Defragmenter.flags())
                .flags(SnapshotLeases.flags())
                .flags(LeaseRenewal.flags())
                .flags(Monitor.flags())
                .runs(ServerCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure {
        ConfigFile.apply(call);
        ServerSettings settings = ServerSettings.read(call);
        boolean hasStore = StoreFlags.PRIMARY.read(call.flags(), call.console()).isConfigured();
        try (Monitor monitor = Monitor.open(call);
                Backups backups = hasStore ? BackupFlags.open(call) : null) {
            if (!hasStore) {
                monitor.log().warn("No snapstore storage provider configured. Will not start backup schedule.");
            }
            Sidecar.run(call, settings, backups, monitor);
        } catch (IOException e) {
            throw CommandFailure.of(1, Log.describe(e));
        }
    }
}
