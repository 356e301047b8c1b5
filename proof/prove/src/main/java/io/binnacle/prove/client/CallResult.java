package io.binnacle.prove.client;

import java.util.Optional;
import java.util.function.Function;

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

    /** What the response means, or the same failure. */
    default <R> CallResult<R> map(Function<T, R> meaning) {
        return switch (this) {
            case Done<T>(T response) -> new Done<>(meaning.apply(response));
            case Failed<T>(int code, String message) -> new Failed<>(code, message);
        };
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
