package io.binnacle.member.replication.transport.http;

/** A peer sent malformed data. Has no stack trace, since it indicates bad input rather than a bug. */
public final class BadFrame extends Exception {
    private static final long serialVersionUID = 1L;

    BadFrame(String message) {
        super(message, null, false, false);
    }
}
