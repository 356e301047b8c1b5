package io.binnacle.command;

import org.jspecify.annotations.Nullable;

/** Ends a command with a non-zero exit code. If there is a message, the program prints it after {@code Error: }. */
public final class CommandFailure extends Exception {
    private static final long serialVersionUID = 1;
    private final int exit;
    private final boolean usage;

    private CommandFailure(int exit, @Nullable String message, boolean usage) {
        super(message, null, false, false);
        this.exit = exit;
        this.usage = usage;
    }

    /** A failure with an exit code and an error message. */
    public static CommandFailure of(int exit, String message) {
        return new CommandFailure(exit, message, false);
    }

    /** A failure with an exit code and no further message. */
    public static CommandFailure silent(int exit) {
        return new CommandFailure(exit, null, false);
    }

    /** A command-line syntax error: prints the error and the command's usage, and exits with code 1. */
    public static CommandFailure grammar(String message) {
        return new CommandFailure(1, message, true);
    }

    public int exit() {
        return exit;
    }

    boolean showsUsage() {
        return usage;
    }
}
