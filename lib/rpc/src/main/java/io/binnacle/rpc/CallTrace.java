package io.binnacle.rpc;

import io.binnacle.base.Bytes;

/** Lets a service report the work done for a call, for distributed tracing. Use on the call's loop. */
public interface CallTrace {

    /** Used when the call is not traced. */
    CallTrace NONE = new CallTrace() {};

    /** Starts a span of work, after the call has passed its checks. Several spans may be open, nested or concurrent. */
    default void begins(String work, Bytes request) {}

    /** Records a step on the most recently started span, or on the call if no span is open. */
    default void reaches(String step) {}

    /** Ends the most recently started span. Any remaining spans end with the call. */
    default void ends() {}
}
