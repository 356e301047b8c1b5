package io.binnacle.base.command;

import java.util.List;

/**
 * One command as it was called.
 *
 * @param command which
 * @param flags its flags
 * @param arguments the words that are no flags
 * @param line the whole command line behind the program's name
 * @param console what surrounds it
 */
public record Invocation(
        Command command, FlagValues flags, List<String> arguments, List<String> line, Console console) {
    /** Copies the lists. */
    public Invocation {
        arguments = List.copyOf(arguments);
        line = List.copyOf(line);
    }

    /** Standard output. */
    public Output out() {
        return console.out();
    }

    /** Standard error. */
    public Output err() {
        return console.err();
    }
}
