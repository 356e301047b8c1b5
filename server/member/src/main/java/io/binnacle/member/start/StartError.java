package io.binnacle.member.start;

import java.nio.file.Path;

/**
 * A member cannot start with its configuration and directory contents. The message says what is wrong, where and why.
 */
public final class StartError extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int REFUSED = 1;
    private static final int PANIC = 2;

    private final int exitCode;
    private final String file;

    /** Creates an error with a message. */
    public StartError(String message) {
        super(message);
        this.exitCode = REFUSED;
        this.file = "";
    }

    /** Creates an error with a message and a cause. */
    public StartError(String message, Throwable cause) {
        this(message, cause, REFUSED, "");
    }

    private StartError(String message, Throwable cause, int exitCode, String file) {
        super(message, cause);
        this.exitCode = exitCode;
        this.file = file;
    }

    /** Creates the error for a database that cannot be opened, a case in which etcd panics. */
    static StartError database(Path file, Throwable cause) {
        return new StartError(
                "failed to open database " + file + ": " + cause.getMessage(), cause, PANIC, file.toString());
    }

    /** The file that could not be opened; empty for other errors. */
    public String file() {
        return file;
    }

    /** The process exit code, matching etcd's. */
    public int exitCode() {
        return exitCode;
    }
}
