package io.binnacle.etcdbrctl;

import io.binnacle.base.Release;
import io.binnacle.command.Command;
import io.binnacle.command.Completion;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.initialize.InitializeCommand;
import io.binnacle.etcdbrctl.inspect.AcceptCommand;
import io.binnacle.etcdbrctl.inspect.CopyCommand;
import io.binnacle.etcdbrctl.inspect.ListCommand;
import io.binnacle.etcdbrctl.inspect.PruneCommand;
import io.binnacle.etcdbrctl.inspect.ShowCommand;
import io.binnacle.etcdbrctl.inspect.StatusCommand;
import io.binnacle.etcdbrctl.restore.CompactCommand;
import io.binnacle.etcdbrctl.restore.DiffCommand;
import io.binnacle.etcdbrctl.restore.LogCommand;
import io.binnacle.etcdbrctl.restore.PutBackCommand;
import io.binnacle.etcdbrctl.restore.RestoreCommand;
import io.binnacle.etcdbrctl.restore.VerifyCommand;
import io.binnacle.etcdbrctl.sidecar.ServerCommand;
import io.binnacle.etcdbrctl.snapshot.SnapshotCommand;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.OutputFormat;
import java.util.ArrayList;
import java.util.List;

/** The commands of etcdbrctl. */
final class CommandTable {
    private static final String PROGRAM = "etcdbrctl";

    private CommandTable() {}

    static Command root() {
        return new Command(PROGRAM, "Backs up an etcd cluster continuously and restores any moment of it.")
                .flags(Flag.bool("version", "print the version").letter('v'))
                .takingDays()
                .persistentFlags(Log.FLAG, OutputFormat.FLAG)
                .runs(CommandTable::version)
                .children(commands().toArray(Command[]::new));
    }

    private static List<Command> commands() {
        List<Command> commands = new ArrayList<>();
        // Backing up
        commands.add(SnapshotCommand.command());

        // Restoring
        commands.add(LogCommand.command());
        commands.add(RestoreCommand.command());
        commands.add(PutBackCommand.command());
        commands.add(DiffCommand.command());
        commands.add(VerifyCommand.command());
        commands.add(CompactCommand.command());

        // Looking after a store
        commands.add(ListCommand.command());
        commands.add(ShowCommand.command());
        commands.add(StatusCommand.command());
        commands.add(PruneCommand.command());
        commands.add(CopyCommand.command());
        commands.add(AcceptCommand.command());

        // Running beside a member
        commands.add(ServerCommand.command());
        commands.add(InitializeCommand.command());

        commands.add(completion());
        return commands;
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
