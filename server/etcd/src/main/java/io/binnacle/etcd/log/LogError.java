package io.binnacle.etcd.log;

/** Logging cannot be configured as requested; the message is etcd's. */
public final class LogError extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean panic;

    LogError(String message) {
        this(message, false);
    }

    LogError(String message, boolean panic) {
        super(message);
        this.panic = panic;
    }

    /** Whether etcd panics in this case (exit code 2) rather than reporting an ordinary error. */
    public boolean isPanic() {
        return panic;
    }
}
