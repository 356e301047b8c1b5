package io.binnacle.rpc;

import io.binnacle.base.Bytes;

/**
 * The service's listener for one call, always invoked on the call's loop. There are no callbacks after
 * {@link Call#finish} or {@link #cancelled}.
 */
public interface CallReceiver {

    /**
     * Delivers a complete, decompressed client message. For {@link CallKind#UNARY} and {@link CallKind#SERVER_STREAM},
     * it is called exactly once without being requested, and {@link #halfClose} is not called; if the client ends such
     * a call without a message, the transport responds itself. For other kinds, at most the requested number of
     * messages is delivered.
     */
    void message(Bytes message);

    /** The client of a client-streaming call has finished sending, and all requested messages have been delivered. */
    default void halfClose() {}

    /**
     * The call ended before the service finished it: the client cancelled or disconnected, the deadline passed, or the
     * server is stopping. Nothing more can be sent. Called at most once.
     */
    void cancelled(Status why);

    /** {@link Call#writable} has become true again after it was false. */
    default void writable() {}
}
