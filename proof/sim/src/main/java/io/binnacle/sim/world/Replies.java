package io.binnacle.sim.world;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Status;

/** What a client hears of its call. */
public interface Replies {

    /**
     * A message of the service; the answer is the time, in nanoseconds, that the client needs for it before it takes
     * another.
     */
    long message(Bytes message);

    /** The call is over; nothing more is heard. */
    void ended(Status status);
}
