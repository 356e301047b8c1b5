package io.binnacle.sim.world;

import io.binnacle.base.Bytes;

/** A client's call while it lasts; once it has ended all of this is without effect. */
public interface ClientCall {

    /** Sends a message. */
    void send(Bytes message);

    /** Says that no more messages come. */
    void halfClose();

    /** Leaves; nothing more is heard. */
    void cancel();
}
