package io.binnacle.etcdbrctl;

import io.binnacle.base.Release;
import io.binnacle.command.Command;
import io.binnacle.command.Completion;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.initialize.FoundingCommand;
import io.binnacle.etcdbrctl.initialize.InitializeCommand;
import io.binnacle.etcdbrctl.inspect.AcceptCommand;
import io.binnacle.etcdbrctl.inspect.CopyCommand;
import io.binnacle.etcdbrctl.inspect.ListCommand;
import io.binnacle.etcdbrctl.inspect.PruneCommand;
import io.binnacle.etcdbrctl.inspect.ShowCommand;
import io.binnacle.etcdbrctl.inspect.StatusCommand;
import io.binnacle.etcdbrctl.restore.CompactCommand;
import io.binnacle.etcdbrctl.restore.DiffCommand;
import io.binnacle.etcdbrctl.restore.DrillCommand;
import io.binnacle.etcdbrctl.restore.LogCommand;
import io.binnacle.etcdbrctl.restore.PutBackCommand;
import io.binnacle.etcdbrctl.restore.RestoreCommand;
import io.binnacle.etcdbrctl.restore.VerifyCommand;
import io.binnacle.etcdbrctl.sidecar.ServerCommand;
import io.binnacle.etcdbrctl.snapshot.SnapshotCommand;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.cli.ServiceFile;

/** The commands of etcdbrctl. */
final class CommandTable {
    private static final String PROGRAM = "etcdbrctl";

    private CommandTable() {}

    static Command root() {
        return new Command(PROGRAM, "Backs up an etcd cluster continuously and restores any moment of it.")
                .flags(Flag.bool("version", "print the version").letter('v'))
                .takingDays()
                .persistentFlags(Log.FLAG, OutputFormat.FLAG, ServiceFile.HOST_ROOT)
                .runs(CommandTable::version)
                .children(
                        // Backing up
                        SnapshotCommand.command()
                                .common("store", "endpoints", "once", "encryption-key-file", "keep-daily"),
                        // Restoring
                        LogCommand.command().common("store", "since", "summary", "prefix"),
                        RestoreCommand.command()
                                .common(
                                        "accept",
                                        "to-revision",
                                        "to-time",
                                        "store",
                                        "name",
                                        "data-dir",
                                        "initial-cluster",
                                        "dry-run"),
                        DrillCommand.command().common("store", "keep", "to-revision", "to-time"),
                        PutBackCommand.command()
                                .common(
                                        "namespace",
                                        "prefix",
                                        "etcd-key",
                                        "before-deletion",
                                        "to-revision",
                                        "to-time",
                                        "store",
                                        "endpoints"),
                        DiffCommand.command().common("store", "endpoints", "namespace", "prefix"),
                        VerifyCommand.command().common("store", "level"),
                        CompactCommand.command().common("store", "snapshot-file", "to-revision", "to-time"),
                        // Looking after a store
                        ListCommand.command().common("store", "timeline"),
                        ShowCommand.command().common("store"),
                        StatusCommand.command().common("store"),
                        PruneCommand.command().common("store", "dry-run", "drop-timeline"),
                        CopyCommand.command().common("source-store", "store"),
                        AcceptCommand.command().common("store", "timeline", "cluster"),
                        // Running beside a member
                        ServerCommand.command(),
                        InitializeCommand.command(),
                        FoundingCommand.command(),
                        completion());
    }

    private static void version(Invocation call) {
        if (!call.flags().bool("version")) return;
        Log log = Log.of(call);
        log.info("etcd-backup-restore Version: v0.44.0");
        log.info("Binnacle: " + Release.running());
        log.info("Java Version: " + Runtime.version());
    }

    private static Command completion() {
        Command completion = new Command("completion", "Print a shell's completion script");
        for (String shell : Completion.SHELLS) {
            completion.children(new Command(shell, "Print the completion script for " + shell)
                    .flags(Flag.bool("no-descriptions", "complete names without describing them"))
                    .exactly(0)
                    .runs(call -> {
                        String script = Completion.script(shell, PROGRAM);
                        boolean bare = call.flags().bool("no-descriptions");
                        call.out().print(bare ? script.replace(" __complete ", " __completeNoDesc ") : script);
                    }));
        }
        return completion;
    }
}
