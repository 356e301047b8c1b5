package io.binnacle.rpc;

import io.binnacle.base.Bytes;

/**
 * What a service tells of the work that a call causes, for who follows calls through several systems. On the call's
 * loop.
 */
public interface CallTrace {

    /** Nobody follows the call. */
    CallTrace NONE = new CallTrace() {};

    /**
     * The checks are behind the call and work begins; several pieces may be open, one within the other or side by side.
     */
    default void begins(String work, Bytes request) {}

    /** The piece of work that began last has come so far; without one, the call has. */
    default void reaches(String step) {}

    /** The piece of work that began last is done. The end of the call ends what is left. */
    default void ends() {}
}
