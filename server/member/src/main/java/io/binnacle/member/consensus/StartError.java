package io.binnacle.member.consensus;

import java.nio.file.Path;

/** A member cannot start from what its configuration and its directory hold; the text says what, where and why. */
public final class StartError extends Exception {
    private static final long serialVersionUID = 1L;
    private static final int REFUSED = 1;
    private static final int PANIC = 2;

    private final int exitCode;
    private final String file;

    /** With a reason. */
    public StartError(String message) {
        super(message);
        this.exitCode = REFUSED;
        this.file = "";
    }

    /** With a reason and where it came from. */
    public StartError(String message, Throwable cause) {
        this(message, cause, REFUSED, "");
    }

    private StartError(String message, Throwable cause, int exitCode, String file) {
        super(message, cause);
        this.exitCode = exitCode;
        this.file = file;
    }

    /** The database cannot be opened at all; etcd ends with a panic there. */
    static StartError database(Path file, Throwable cause) {
        return new StartError(
                "failed to open database " + file + ": " + cause.getMessage(), cause, PANIC, file.toString());
    }

    /** The file that cannot be opened at all; empty for every other reason. */
    public String file() {
        return file;
    }

    /** What the process ends with: that of etcd. */
    public int exitCode() {
        return exitCode;
    }
}
