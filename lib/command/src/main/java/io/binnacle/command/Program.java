package io.binnacle.command;

import io.binnacle.base.text.GoQuote;
import java.nio.file.InvalidPathException;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A command-line program: resolves the command, parses its flags, prints help or runs it, and reports the outcome. The
 * steps follow cobra's order, since scripts can observe it. Not thread-safe.
 */
public final class Program {
    /** The exit code after a broken pipe, the same as for a process killed by SIGPIPE. */
    private static final int PIPE_EXIT = 141;

    /** Completes an invocation with settings from elsewhere than its line. */
    @FunctionalInterface
    public interface Preparation {
        Invocation complete(Invocation call) throws CommandFailure;
    }

    private final Command root;
    private final ProgramStyle style;
    private final HelpText help;
    private @Nullable Consumer<String> failures;
    private Preparation preparation = call -> call;

    /** Creates a program for this command tree, adding {@code help} and hidden commands for completion and manuals. */
    public Program(Command root, ProgramStyle style, String helpGroup) {
        this.root = root;
        this.style = style;
        this.help = new HelpText(style);
        root.children(new Command("help [command]", "Help about any command")
                .describes("Help provides help for any command in the application.\nSimply type " + root.name()
                        + " help [path to command] for full details.")
                .group(helpGroup)
                .runs(this::help));
    }

    /** Hands the messages of failed commands to a log. A syntax error is one line that points to the help. */
    public Program reportingFailures(Consumer<String> log) {
        failures = log;
        return this;
    }

    /** Runs a step before each command. */
    public Program preparing(Preparation step) {
        preparation = step;
        return this;
    }

    /** Runs a command line and returns the exit code. All output is flushed on return, unless a write fails. */
    public int run(List<String> line, Console console) {
        int exit;
        try {
            exit = runUnflushed(line, console);
            console.out().flush();
            console.err().flush();
        } catch (Output.Closed e) {
            return e.isBrokenPipe() ? PIPE_EXIT : lost(e, console);
        }
        return exit;
    }

    private static int lost(Output.Closed failure, Console console) {
        try {
            console.err()
                    .line("Error: cannot write the output: " + failure.getMessage())
                    .flush();
        } catch (Output.Closed alsoLost) {
            // Only the exit code is left to tell.
        }
        return 1;
    }

    private int runUnflushed(List<String> line, Console console) {
        if (!line.isEmpty()
                && (line.getFirst().equals("__complete") || line.getFirst().equals("__completeNoDesc"))) {
            new Completion(root, style)
                    .complete(line.subList(1, line.size()), line.getFirst().equals("__complete"), console);
            return 0;
        }
        if (line.equals(List.of("__manual"))) {
            printManual(root, console);
            return 0;
        }
        FlagParser.Resolved resolved = FlagParser.resolve(root, line);
        Command command = resolved.command();
        int stray = command == root ? FlagParser.firstPlain(root, line) : -1;
        if (stray >= 0) return unknown(line.get(stray), console);
        try {
            execute(FlagParser.parse(command, resolved.words(), line, console));
            return 0;
        } catch (CommandFailure e) {
            return failed(command, e, console);
        } catch (InvalidPathException e) {
            String name = GoQuote.quote(e.getInput());
            return failed(
                    command, CommandFailure.of(1, "the path " + name + " is not UTF-8, which Java needs"), console);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return 130;
        }
    }

    /** The source of the manual pages: for each command a form feed, a line with its path, and its help. */
    private void printManual(Command command, Console console) {
        console.out().line("\f" + command.path());
        console.out().print(help.help(command));
        for (Command child : command.listed()) printManual(child, console);
    }

    private void execute(Invocation call) throws CommandFailure, InterruptedException {
        Command command = call.command();
        Command.Action action = command.action();
        if (call.flags().bool("help") || action == null) {
            call.out().print(help.help(command));
            return;
        }
        checkWords(command, call.arguments());
        List<String> absent =
                command.required().stream().filter(f -> !call.flags().given(f)).toList();
        if (!absent.isEmpty()) {
            throw CommandFailure.grammar("required flag(s) \"" + String.join("\", \"", absent) + "\" not set");
        }
        action.run(preparation.complete(call));
    }

    private static void checkWords(Command command, List<String> arguments) throws CommandFailure {
        if (command.exactly() >= 0 && arguments.size() != command.exactly()) {
            throw CommandFailure.grammar("accepts " + command.exactly() + " arg(s), received " + arguments.size());
        }
        if (!command.words().isEmpty() && !command.words().contains(arguments.getFirst())) {
            throw CommandFailure.grammar(
                    "invalid argument " + GoQuote.quote(arguments.getFirst()) + " for \"" + command.path() + "\"");
        }
    }

    private int failed(Command command, CommandFailure failure, Console console) {
        String message = failure.getMessage();
        if (message != null) {
            String error = "Error: " + message + "\n";
            console.out().flush(); // preserves order if both streams share a destination
            if (failures == null) {
                console.err().print(error);
                if (failure.showsUsage()) {
                    console.err().print(help.usage(command, true) + "\n" + (style.errorsTwice() ? error : ""));
                }
            } else if (failure.showsUsage()) {
                console.err().line("Error: " + message + " (see " + command.path() + " --help)");
            } else {
                failures.accept(message);
            }
        }
        return failure.exit();
    }

    private int unknown(String word, Console console) {
        StringBuilder text =
                new StringBuilder("Error: unknown command " + GoQuote.quote(word) + " for \"" + root.name() + "\"");
        List<String> near = suggestions(word);
        if (!near.isEmpty()) {
            text.append("\n\nDid you mean this?\n");
            near.forEach(name -> text.append('\t').append(name).append('\n'));
        }
        text.append('\n');
        String second = style.errorsTwice() ? text.toString() : "";
        console.err().print(text + "Run '" + root.name() + " --help' for usage.\n" + second);
        return 1;
    }

    /** The commands that are within two edits of the word or start with it, in the order they were added. */
    private List<String> suggestions(String word) {
        String start = word.toLowerCase(Locale.ROOT);
        return root.children().stream()
                .filter(child -> !child.hidden())
                .map(Command::name)
                .filter(name ->
                        edits(word, name) <= 2 || name.toLowerCase(Locale.ROOT).startsWith(start))
                .toList();
    }

    /** Levenshtein distance, ignoring case. */
    private static int edits(String left, String right) {
        String a = left.toLowerCase(Locale.ROOT);
        String b = right.toLowerCase(Locale.ROOT);
        int[] row = new int[b.length() + 1];
        for (int j = 0; j <= b.length(); j++) row[j] = j;
        for (int i = 1; i <= a.length(); i++) {
            int diagonal = row[0];
            row[0] = i;
            for (int j = 1; j <= b.length(); j++) {
                int above = row[j];
                int replaced = diagonal + (a.charAt(i - 1) == b.charAt(j - 1) ? 0 : 1);
                row[j] = Math.min(replaced, Math.min(above, row[j - 1]) + 1);
                diagonal = above;
            }
        }
        return row[b.length()];
    }

    /** {@code help [command...]}: unknown words after a known command are ignored. */
    private void help(Invocation call) {
        Command command = root;
        for (String word : call.arguments()) {
            @Nullable Command next = command.child(word);
            if (next == null) break;
            command = next;
        }
        if (command == root && !call.arguments().isEmpty()) {
            call.err().line("Unknown help topic [`" + String.join("` `", call.arguments()) + "`]");
            call.err().print(help.usage(root, false));
            return;
        }
        call.out().print(help.help(command));
    }

    /** Formats the flags common to all commands as a table. */
    public static String globalFlags(Command root) {
        return HelpText.flags(
                root.ownFlags().stream().filter(f -> !f.name().equals("help")).toList());
    }

    /**
     * Parses a command's arguments without running it. Used for mini-languages read from standard input.
     *
     * @throws CommandFailure if a flag is invalid
     */
    public static Invocation parse(Command command, List<String> words, Console console) throws CommandFailure {
        return FlagParser.parse(command, words, words, console);
    }

    public String usage(Command command) {
        return help.usage(command, true);
    }

    public String help(Command command) {
        return help.help(command);
    }
}
