package io.binnacle.etcdbrctl.initialize;

import io.binnacle.archive.Archive;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.report.Failure;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.cluster.ClusterFlags;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.StoreFlags;
import java.io.IOException;

/** {@code etcdbrctl initialize}: prepares a member's data directory once. */
public final class InitializeCommand {
    private static final Flag MODE = Flag.of(
                    FlagType.STRING,
                    "validation-mode",
                    "full",
                    "full reads all of the member's files, sanity only their headers")
            .offering("full", "sanity");

    private InitializeCommand() {}

    public static Command command() {
        return new Command("initialize", "Check a member's data directory, and replace its data if it is unusable")
                .flags(MODE)
                .flags(Initializer.flags())
                .flags(ClusterFlags.flags())
                .flags(ArchiveFlags.flags())
                .flags(Monitor.flags())
                .runs(InitializeCommand::run);
    }

    private static void run(Invocation call) throws CommandFailure, InterruptedException {
        String mode = call.flags().string(MODE.name());
        if (!MODE.candidates().contains(mode)) {
            throw CommandFailure.of(1, "validation-mode can only be one of these values [full/sanity]");
        }
        ClusterConnection cluster = ClusterFlags.read(call);
        boolean hasStore = StoreFlags.PRIMARY.read(call.flags(), call.console()).isConfigured();
        try (Monitor monitor = Monitor.open(call)) {
            try (Archive archive = hasStore ? ArchiveFlags.open(call) : null) {
                new Initializer(call, archive, new OwnMembership(cluster, monitor), monitor).run(mode.equals("full"));
            } catch (IOException e) {
                monitor.failed(Failure.INITIALIZATION, "initializer failed. " + Log.describe(e));
                throw CommandFailure.of(1, "the member must not be started");
            }
        }
    }
}
