package io.binnacle.command;

import java.util.List;

/**
 * One invocation of a command.
 *
 * @param arguments the positional arguments
 * @param line the whole command line after the program name
 * @param console the environment it runs in
 */
public record Invocation(
        Command command, FlagValues flags, List<String> arguments, List<String> line, Console console) {
    public Invocation {
        arguments = List.copyOf(arguments);
        line = List.copyOf(line);
    }

    public Output out() {
        return console.out();
    }

    public Output err() {
        return console.err();
    }
}
