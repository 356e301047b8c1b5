package io.binnacle.client.dns;

/** A lookup produced no usable records. The message matches that of Go's resolver. */
public final class LookupFailure extends Exception {
    public LookupFailure(String message) {
        super(message);
    }

    @Override
    public String getMessage() {
        return String.valueOf(super.getMessage());
    }
}
