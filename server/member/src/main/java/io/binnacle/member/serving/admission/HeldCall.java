package io.binnacle.member.serving.admission;

import io.binnacle.base.Bytes;
import io.binnacle.rpc.Call;

/** A unary call whose request has been read, so that admission can weigh it and hold it back. Owned by its loop. */
public interface HeldCall extends Call {

    /** When the call arrived, by its loop's clock. */
    long beganNanos();

    Bytes requestMessage();

    /** Adds a listener that hears, once, that the call has finished or was cancelled, or that its write is applied. */
    void onEnd(Runnable listener);
}
