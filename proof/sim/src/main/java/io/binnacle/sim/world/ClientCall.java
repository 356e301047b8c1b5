package io.binnacle.sim.world;

import io.binnacle.base.Bytes;

/** The client's handle on a call. All methods are no-ops once the call has ended. */
public interface ClientCall {

    /** Sends a message. */
    void send(Bytes message);

    /** Signals that no more messages will be sent. */
    void halfClose();

    /** Cancels the call; nothing more is received. */
    void cancel();
}
