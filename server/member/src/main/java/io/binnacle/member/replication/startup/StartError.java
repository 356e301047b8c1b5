package io.binnacle.member.replication.startup;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A member cannot start with its configuration and directory contents. The message says what is wrong, where and why.
 */
public final class StartError extends Exception {
    private static final int REFUSED = 1;
    private static final int PANIC = 2;

    private final String file;
    private final transient @Nullable Loss loss;

    public StartError(String message) {
        this(message, null, "", null);
    }

    /** Creates the error that a rejoin can cure. */
    StartError(Loss loss) {
        this(loss.evidence(), null, "", loss);
    }

    public StartError(String message, Throwable cause) {
        this(message, cause, "", null);
    }

    private StartError(String message, @Nullable Throwable cause, String file, @Nullable Loss loss) {
        super(message, cause);
        this.file = file;
        this.loss = loss;
    }

    /** Creates the error for a database that cannot be opened, a case in which etcd panics. */
    static StartError database(Path file, Throwable cause) {
        return new StartError(
                "failed to open database " + file + ": " + cause.getMessage(), cause, file.toString(), null);
    }

    /** The file that could not be opened; empty for other errors. */
    public String file() {
        return file;
    }

    /** Not null if the member is to rejoin its cluster, and then be opened again. */
    public @Nullable Loss loss() {
        return loss;
    }

    /** The process exit code, matching etcd's. */
    public int exitCode() {
        return file.isEmpty() ? REFUSED : PANIC;
    }
}
