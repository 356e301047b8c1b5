package io.binnacle.cli;

import io.binnacle.base.Release;
import io.binnacle.cli.directory.LeftoversCommand;
import io.binnacle.cli.directory.SetAsideCommand;
import io.binnacle.cli.directory.StopWaitingCommand;
import io.binnacle.cli.member.ReplaceCommand;
import io.binnacle.cli.member.StandbyCommands;
import io.binnacle.cli.recover.RecoverCommand;
import io.binnacle.cli.status.DoctorCommand;
import io.binnacle.cli.status.StatusCommand;
import io.binnacle.client.dns.NameCache;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Completion;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.NativeLine;
import io.binnacle.command.Program;
import io.binnacle.command.ProgramStyle;
import io.binnacle.etcdctl.ConnectionFlags;
import java.util.List;
import java.util.stream.Stream;

/** The {@code binnacle} entry point, and its table of commands. */
public final class Binnacle {
    private static final ProgramStyle STYLE = new ProgramStyle(true, false, "", List.of(), false);

    private Binnacle() {}

    /** Runs the program and exits the JVM with its exit code. */
    public static void main(String[] arguments) {
        NameCache.disableWhenNeeded();
        System.setProperty("slf4j.internal.verbosity", "ERROR"); // a member's classes log, and nobody listens here
        Runtime.getRuntime().halt(run(NativeLine.of(arguments), Console.ofProcess())); // everything is flushed
    }

    /** Runs a command line and returns the exit code. */
    public static int run(List<String> arguments, Console console) {
        // This build lacks these commands. Drop their flags, so that the error says that instead of "unknown flag".
        boolean absent = !arguments.isEmpty()
                && Stream.of(placeholders()).anyMatch(each -> each.name().equals(arguments.getFirst()));
        return run(absent ? arguments.subList(0, 1) : arguments, console, placeholders());
    }

    /** Runs a command line in the console's build, which passes working commands for the placeholders. */
    public static int run(List<String> arguments, Console console, Command... ofConsole) {
        return new Program(root(ofConsole), STYLE, "").run(arguments, console);
    }

    /** The placeholder for a command of the console, to which the console adds the rest. */
    public static Command placeholder(String name) {
        return Stream.of(placeholders())
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** They say where to get the real commands. {@code audit} is among them, for the console's decompressors. */
    private static Command[] placeholders() {
        return new Command[] {
            absent("audit KEY FILE...", "Says who changed a key, from audit logs"),
            absent("console", "Shows a cluster and its past in the browser"),
            absent("get KEY", "Prints a key's value, decoded"),
            absent("export", "Prints a namespace as YAML, or a prefix as JSON"),
            absent("import FILE", "Writes the keys of an exported prefix"),
            absent("put-back", "Puts keys back from a snapshot or an earlier revision")
        };
    }

    private static Command absent(String use, String summary) {
        String advice = "This command needs the console's jars. Start it with the launcher bin/binnacle.";
        return new Command(use, summary).describes(summary + ".\n" + advice).runs(_ -> {
            throw CommandFailure.of(1, advice);
        });
    }

    private static Command root(Command... ofConsole) {
        return new Command("binnacle", "Commands that etcd does not have")
                .describes("""
                    Commands that etcd does not have. They work on Binnacle and on etcd 3.5 to 3.7, and connect with
                    etcdctl's flags and ETCDCTL_ variables. The server is the program etcd.\
                    """)
                .knowingHelp()
                .persistentFlags(
                        ConnectionFlags.all().stream().map(Binnacle::adapted).toArray(Flag[]::new))
                .children(StatusCommand.command(), DoctorCommand.command())
                .children(ofConsole)
                .children(
                        new Command("member", "Changes the membership safely")
                                .children(ReplaceCommand.command(), StandbyCommands.add(), StandbyCommands.remove()),
                        RecoverCommand.command(),
                        SetAsideCommand.command(),
                        LeftoversCommand.command(),
                        StopWaitingCommand.command(),
                        new Command("check", "Checks a cluster or a member's directory")
                                .children(TakeoverCommand.command()),
                        new Command("version", "Prints the version")
                                .exactly(0)
                                .runs(call -> call.out()
                                        .line("binnacle version: " + Release.running())
                                        .line("etcd version: " + Release.ETCD)),
                        Completion.command("binnacle", "Prints a completion script"));
    }

    /** All of etcdctl's flags are taken, so that one alias or one set of variables serves both programs. */
    private static Flag adapted(Flag flag) {
        return switch (flag.name()) {
            case "hex" -> flag.hide();
            case "write-out" ->
                Flag.of(FlagType.STRING, flag.name(), "table", "set the output format (json, table)")
                        .letter('w')
                        .offering("json", "table");
            default -> flag;
        };
    }
}
