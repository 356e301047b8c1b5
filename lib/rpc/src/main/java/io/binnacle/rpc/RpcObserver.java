package io.binnacle.rpc;

import io.binnacle.base.Code;

/** Receives server events for metrics. Called on the loops, so implementations must be fast and thread-safe. */
public interface RpcObserver {

    RpcObserver NONE = new RpcObserver() {};

    /**
     * Returns the counters for one method on one loop. Called once per combination at startup, so updates need not
     * contend.
     */
    default MethodObserver method(RpcMethod method, int loopIndex) {
        return MethodObserver.NONE;
    }

    /** Counters of one method on one loop; called on that loop only. */
    interface MethodObserver {

        MethodObserver NONE = new MethodObserver() {};

        default void started() {}

        /** A message has arrived; {@code bytes} is its decompressed length. */
        default void received(long bytes) {}

        /** A message was handed to the connection; {@code bytes} is its length before compression. */
        default void sent(long bytes) {}

        /** A call ended, {@code nanos} after it began. Called once for every {@link #started}. */
        default void handled(Code code, long nanos) {}
    }
}
