package io.binnacle.command;

import io.binnacle.base.text.GoNumbers;
import io.binnacle.base.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Parses the flags in a command's arguments by pflag's rules: they may be long, short or clustered, and appear anywhere
 * before {@code --}.
 */
public final class FlagParser {
    private final Command command;
    private final FlagValues values;
    private final List<String> positionals = new ArrayList<>();
    private final List<String> words;
    private int at;

    private FlagParser(Command command, List<String> words) {
        this.command = command;
        this.words = words;
        this.values = new FlagValues(command);
    }

    /** Reads a command's own words, which are part of {@code line}. Stops at the first invalid argument. */
    static Invocation parse(Command command, List<String> words, List<String> line, Console console)
            throws CommandFailure {
        FlagParser parser = new FlagParser(command, words);
        parser.parse();
        return new Invocation(command, parser.values, parser.positionals, line, console);
    }

    private void parse() throws CommandFailure {
        while (at < words.size()) {
            String word = words.get(at++);
            if (word.length() < 2 || word.charAt(0) != '-') {
                positionals.add(word);
            } else if (word.equals("--")) {
                positionals.addAll(words.subList(at, words.size()));
                return;
            } else if (word.startsWith("--")) {
                longFlag(word);
            } else {
                cluster(word.substring(1));
            }
        }
    }

    private void longFlag(String word) throws CommandFailure {
        String body = word.substring(2);
        if (body.startsWith("-") || body.startsWith("=")) throw CommandFailure.grammar("bad flag syntax: " + word);
        int equals = body.indexOf('=');
        String name = equals < 0 ? body : body.substring(0, equals);
        Flag flag = command.flag(name);
        if (flag == null) throw CommandFailure.grammar("unknown flag: --" + name);
        if (equals >= 0) {
            set(flag, body.substring(equals + 1));
        } else if (flag.type() == FlagType.BOOL) {
            set(flag, "true");
        } else {
            set(flag, next("flag needs an argument: --" + name));
        }
    }

    private void cluster(String letters) throws CommandFailure {
        String rest = letters;
        while (!rest.isEmpty()) {
            char letter = rest.charAt(0);
            Flag flag = command.flag(letter);
            if (flag == null) throw CommandFailure.grammar("unknown shorthand flag: '" + letter + "' in -" + rest);
            if (rest.length() > 2 && rest.charAt(1) == '=') {
                set(flag, rest.substring(2));
                return;
            }
            if (flag.type() == FlagType.BOOL) {
                set(flag, "true");
                rest = rest.substring(1);
            } else {
                set(
                        flag,
                        rest.length() > 1
                                ? rest.substring(1)
                                : next("flag needs an argument: '" + letter + "' in -" + rest));
                return;
            }
        }
    }

    private String next(String complaint) throws CommandFailure {
        if (at >= words.size()) throw CommandFailure.grammar(complaint);
        return words.get(at++);
    }

    private void set(Flag flag, String text) throws CommandFailure {
        try {
            values.set(flag.name(), text);
        } catch (GoNumbers.Malformed e) {
            throw CommandFailure.grammar("invalid argument " + GoQuote.quote(text) + " for \"" + flag.shown()
                    + "\" flag: " + e.getMessage());
        }
    }

    /** The command that a line names, and the words that remain without the names that lead to it. */
    record Resolved(Command command, List<String> words) {}

    static Resolved resolve(Command from, List<String> words) {
        int at = firstPlain(from, words);
        Command child = at < 0 ? null : from.child(words.get(at));
        if (child == null) return new Resolved(from, words);
        List<String> rest = new ArrayList<>(words);
        rest.remove(at);
        return resolve(child, rest);
    }

    /** The index of the first word that is no flag, as far as that shows before the command is resolved; or -1. */
    static int firstPlain(Command command, List<String> words) {
        for (int at = 0; at < words.size() && !words.get(at).equals("--"); at++) {
            String word = words.get(at);
            if (takesNext(command, word)) {
                at++;
            } else if (!word.isEmpty() && !word.startsWith("-")) {
                return at;
            }
        }
        return -1;
    }

    private static boolean takesNext(Command command, String word) {
        if (word.indexOf('=') >= 0) return false;
        if (word.startsWith("--")) return !isSwitch(command, command.flag(word.substring(2)));
        return word.length() == 2 && word.startsWith("-") && !isSwitch(command, command.flag(word.charAt(1)));
    }

    /**
     * Cobra adds the help flag only after resolving the command. Until then it is an unknown flag, which consumes the
     * next argument.
     */
    private static boolean isSwitch(Command command, @Nullable Flag flag) {
        return flag != null
                && flag.type() == FlagType.BOOL
                && (command.knowsHelp() || !flag.name().equals("help"));
    }
}
