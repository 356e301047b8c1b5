package io.binnacle.prove.client;

import java.util.Optional;

/**
 * The result of a call.
 *
 * @param <T> the response message
 */
public sealed interface CallResult<T> {
    /** The call succeeded. */
    record Done<T>(T response) implements CallResult<T> {}

    /** The call failed; {@code code} is the gRPC status code. */
    record Failed<T>(int code, String message) implements CallResult<T> {
        /** Whether the request may still have taken effect: deadline exceeded, cancelled, unavailable or unknown. */
        public boolean unknownOutcome() {
            return code == 1 || code == 2 || code == 4 || code == 14;
        }
    }

    /** The response, or empty if the call failed. */
    default Optional<T> found() {
        return this instanceof Done<T>(T response) ? Optional.of(response) : Optional.empty();
    }

    /** Returns the response, or throws if the call failed. */
    default T orThrow() {
        return switch (this) {
            case Done<T>(T response) -> response;
            case Failed<T>(int code, String message) ->
                throw new IllegalStateException("call failed with " + code + ": " + message);
        };
    }
}
