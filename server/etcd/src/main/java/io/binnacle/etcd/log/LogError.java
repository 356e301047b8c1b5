package io.binnacle.etcd.log;

/** The log cannot be set up as asked for; the message is etcd's. */
public final class LogError extends Exception {
    private static final long serialVersionUID = 1L;

    private final boolean panic;

    LogError(String message, boolean panic) {
        super(message);
        this.panic = panic;
    }

    /** Whether etcd ends with a panic, hence exit code 2, and not with a refusal. */
    public boolean isPanic() {
        return panic;
    }
}
