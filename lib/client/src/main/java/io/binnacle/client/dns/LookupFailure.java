package io.binnacle.client.dns;

/** There are no records to go by; the message is that of Go's resolver. */
public final class LookupFailure extends Exception {
    private static final long serialVersionUID = 1L;

    private final String message;

    /** With these words. */
    public LookupFailure(String message) {
        super(message);
        this.message = message;
    }

    @Override
    public String getMessage() {
        return message;
    }
}
