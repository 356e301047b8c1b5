package io.binnacle.member.peer;

/** Another member sent bytes that mean nothing. Carries no stack trace: it speaks of input, not of code. */
final class BadFrame extends Exception {
    private static final long serialVersionUID = 1L;

    BadFrame(String message) {
        super(message, null, false, false);
    }
}
