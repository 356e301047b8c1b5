package io.binnacle.rpc;

/** The service's implementation of one method. */
@FunctionalInterface
public interface CallHandler {

    /**
     * Called when a call's headers have arrived, possibly before its first message. Runs on the call's loop and must
     * not block. The handler may reply to or end the call immediately, in which case the receiver gets no further
     * callbacks.
     */
    CallReceiver start(Call call);
}
