package io.binnacle.client.dns;

/** A lookup produced no usable records. The message matches that of Go's resolver. */
public final class LookupFailure extends Exception {
    private static final long serialVersionUID = 1L;

    public LookupFailure(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
