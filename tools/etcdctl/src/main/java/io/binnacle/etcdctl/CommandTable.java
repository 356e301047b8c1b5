package io.binnacle.etcdctl;

import io.binnacle.command.Command;
import io.binnacle.command.Flag;
import io.binnacle.command.ProgramStyle;
import java.util.List;

/** All commands, in the order in which suggestions list them. */
final class CommandTable {
    /** The group heading for the help command, which the program adds itself. */
    static final String HELP_GROUP = UtilityGroup.HEADING;

    static final ProgramStyle STYLE = new ProgramStyle(
            true,
            true,
            "Use \"etcdctl options\" for a list of global command-line options (applies to all commands).\n",
            List.of(
                    KeyValueGroup.HEADING,
                    MaintenanceGroup.HEADING,
                    ConcurrencyGroup.HEADING,
                    AuthenticationGroup.HEADING,
                    UtilityGroup.HEADING),
            false);

    private CommandTable() {}

    static Command root() {
        return new Command("etcdctl", "A simple command line client for etcd3.")
                .knowingHelp()
                .persistentFlags(ConnectionFlags.all().toArray(new Flag[0]))
                .children(
                        KeyValueGroup.get(),
                        KeyValueGroup.put(),
                        KeyValueGroup.del(),
                        KeyValueGroup.txn(),
                        KeyValueGroup.compaction(),
                        MaintenanceGroup.alarm(),
                        MaintenanceGroup.defrag(),
                        MaintenanceGroup.endpoint(),
                        MaintenanceGroup.moveLeader(),
                        KeyValueGroup.watch(),
                        UtilityGroup.version(),
                        KeyValueGroup.lease(),
                        MaintenanceGroup.member(),
                        MaintenanceGroup.snapshot(),
                        UtilityGroup.makeMirror(),
                        ConcurrencyGroup.lock(),
                        ConcurrencyGroup.elect(),
                        AuthenticationGroup.auth(),
                        AuthenticationGroup.user(),
                        AuthenticationGroup.role(),
                        UtilityGroup.check(),
                        UtilityGroup.completion(),
                        MaintenanceGroup.downgrade(),
                        UtilityGroup.options());
    }

    /** A command that only holds subcommands. */
    static Command parent(String name, String description, String heading) {
        return new Command(name, description + ". Use `etcdctl " + name + " --help` to see subcommands")
                .describes(description)
                .group(heading);
    }

    /** The commands for a transaction's operations, under an unnamed root with no flags of its own. */
    static Command operations() {
        return new Command("", "").children(KeyValueGroup.put(), KeyValueGroup.get(), KeyValueGroup.del());
    }
}
