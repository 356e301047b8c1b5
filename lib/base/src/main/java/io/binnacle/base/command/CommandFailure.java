package io.binnacle.base.command;

import org.jspecify.annotations.Nullable;

/**
 * A command that ends with an exit code other than 0; the program prints {@code Error: } and the message, where there
 * is one.
 */
public final class CommandFailure extends Exception {
    private static final long serialVersionUID = 1;
    private final int exit;
    private final boolean usage;

    private CommandFailure(int exit, @Nullable String message, boolean usage) {
        super(message, null, false, false);
        this.exit = exit;
        this.usage = usage;
    }

    /** Ends with a code and an error line. */
    public static CommandFailure of(int exit, String message) {
        return new CommandFailure(exit, message, false);
    }

    /** Ends with an exit code and no further message. */
    public static CommandFailure silent(int exit) {
        return new CommandFailure(exit, null, false);
    }

    /** A command line that the grammar does not allow: exit code 1, the error line and the usage of the command. */
    public static CommandFailure grammar(String message) {
        return new CommandFailure(1, message, true);
    }

    /** The exit code. */
    public int exit() {
        return exit;
    }

    boolean showsUsage() {
        return usage;
    }
}
