package io.binnacle.api.wire;

/**
 * Thrown when bytes are not a valid protobuf message of the expected type. Has no stack trace, since it indicates bad
 * input rather than a bug.
 */
public final class ProtoFormatException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ProtoFormatException(String message) {
        super(message, null, false, false);
    }
}
