package io.binnacle.io;

/** A member's monotonic and wall clocks. Both are virtual in the simulator. Thread-safe. */
public interface Clock {

    /** Monotonic nanoseconds from an arbitrary origin, for durations and deadlines. */
    long nanoTime();

    /** Milliseconds since 1970-01-01 UTC. May jump, so use it only for displayed or stored dates. */
    long wallMillis();
}
