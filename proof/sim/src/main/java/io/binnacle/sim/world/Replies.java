package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;

/** Client-side callbacks for a call. */
public interface Replies {

    /**
     * Receives a message from the service. Returns the time in nanoseconds that the client needs before it accepts the
     * next one.
     */
    long message(Bytes message);

    /** Called when the call ends. No further callbacks follow. */
    void ended(Status status);
}
