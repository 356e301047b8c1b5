package io.binnacle.command;

import java.util.List;

/**
 * One invocation of a command.
 *
 * @param command the invoked command
 * @param flags its flag values
 * @param arguments the positional arguments
 * @param line the whole command line after the program name
 * @param console the environment it runs in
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
