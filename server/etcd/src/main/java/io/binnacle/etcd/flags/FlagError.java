package io.binnacle.etcd.flags;

/**
 * A syntax or value type error on the command line. The message is printed with the usage text, and the exit code is 2.
 */
public final class FlagError extends Exception {
    private static final long serialVersionUID = 1L;

    FlagError(String message) {
        super(message);
    }
}
