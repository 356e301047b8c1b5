package io.binnacle.io.sim;

/**
 * A simulation's true time, in nanoseconds since its start. Every {@link SimClock} derives from one. Not thread-safe.
 */
public final class SimTime {

    private long nanos;

    /** Nanoseconds since the start. */
    public long nanos() {
        return nanos;
    }

    public void advance(long byNanos) {
        if (byNanos < 0) throw new IllegalArgumentException("time cannot move backwards: " + byNanos);
        nanos += byNanos;
    }
}
