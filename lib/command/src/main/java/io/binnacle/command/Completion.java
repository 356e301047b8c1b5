package io.binnacle.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Provides the shell completion scripts and serves their queries through the hidden {@code __complete} command. */
public record Completion(Command root, ProgramStyle style) {
    /** The shells that have a completion script. */
    public static final List<String> SHELLS = List.of("bash", "zsh", "fish", "powershell");

    private enum Directive {
        DEFAULT(0, "ShellCompDirectiveDefault"),
        NO_FILES(4, "ShellCompDirectiveNoFileComp"),
        DIRECTORIES(16, "ShellCompDirectiveFilterDirs");

        private final int number;
        private final String shown;

        Directive(int number, String shown) {
            this.number = number;
            this.shown = shown;
        }
    }

    /** The command that prints a program's script for a shell. */
    public static Command command(String program, String summary) {
        return new Command("completion [bash|zsh|fish|powershell]", summary)
                .word(SHELLS)
                .runs(call -> call.out().print(script(call.arguments().getFirst(), program)));
    }

    public static String script(String shell, String program) {
        try (InputStream in = Completion.class.getResourceAsStream("completion." + shell)) {
            if (in == null) throw new IllegalArgumentException("no script for " + shell);
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).replace("PROGRAM", program);
        } catch (IOException e) {
            throw new UncheckedIOException("completion." + shell, e);
        }
    }

    /** Prints the completions for the last word, then a directive for the script. */
    void complete(List<String> words, boolean descriptions, Console console) {
        String last = words.isEmpty() ? "" : words.getLast();
        var before = FlagParser.resolve(root, words.isEmpty() ? words : words.subList(0, words.size() - 1));
        List<String> found = new ArrayList<>();
        Directive directive = candidates(before.command(), before.words(), last, found);
        for (String candidate : found) {
            int tab = candidate.indexOf('\t');
            console.out().line(descriptions || tab < 0 ? candidate : candidate.substring(0, tab));
        }
        console.out().line(":" + directive.number);
        console.err().line("Completion ended with directive: " + directive.shown);
    }

    private Directive candidates(Command command, List<String> before, String last, List<String> found) {
        Flag open = open(command, before);
        if (open != null || (last.startsWith("--") && last.indexOf('=') > 0)) {
            Flag flag = open != null ? open : command.flag(last.substring(2, last.indexOf('=')));
            String typed = open != null ? last : last.substring(last.indexOf('=') + 1);
            if (flag != null) {
                flag.candidates().stream().filter(c -> c.startsWith(typed)).forEach(found::add);
            }
            return flag != null && flag.directories() ? Directive.DIRECTORIES : Directive.DEFAULT;
        }
        if (last.startsWith("-")) {
            flags(command, last, found);
            return Directive.NO_FILES;
        }
        boolean isFirst = FlagParser.firstPlain(command, before) < 0;
        if (!command.words().isEmpty()) {
            command.words().stream().filter(w -> isFirst && w.startsWith(last)).forEach(found::add);
            return Directive.NO_FILES;
        }
        if (command.children().isEmpty()) return Directive.DEFAULT;
        if (isFirst) {
            command.listed().stream()
                    .filter(c -> c.name().startsWith(last))
                    .forEach(c -> found.add(c.name() + "\t" + c.summary()));
        }
        return Directive.NO_FILES;
    }

    /** The trailing flag that still needs a value, if any. */
    private static @Nullable Flag open(Command command, List<String> before) {
        String word = before.isEmpty() ? "" : before.getLast();
        Flag flag = null;
        if (word.indexOf('=') < 0 && word.startsWith("--")) {
            flag = command.flag(word.substring(2));
        } else if (word.length() == 2 && word.charAt(0) == '-') {
            flag = command.flag(word.charAt(1));
        }
        return flag == null || flag.type() == FlagType.BOOL ? null : flag;
    }

    private void flags(Command command, String typed, List<String> found) {
        List<Flag> flags = new ArrayList<>(command.ownFlags());
        if (!style.globalsHidden()) flags.addAll(command.inheritedFlags());
        flags.sort(Flag.BY_NAME);
        flags.removeIf(Flag::hidden);
        for (Flag flag : flags) {
            if (("--" + flag.name()).startsWith(typed)) found.add("--" + flag.name() + "\t" + flag.usage());
            if (flag.shorthand() != 0 && ("-" + flag.shorthand()).startsWith(typed)) {
                found.add("-" + flag.shorthand() + "\t" + flag.usage());
            }
        }
    }
}
