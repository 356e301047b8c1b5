package io.binnacle.backend;

import io.binnacle.io.Clock;

/** A clock that only advances manually. Thread-safe. */
final class ManualClock implements Clock {
    private volatile long nanos = 1;

    @Override
    public long nanoTime() {
        return nanos;
    }

    @Override
    public long wallMillis() {
        return nanos / 1_000_000;
    }

    /** Only one thread may advance the clock. */
    void advanceMillis(long millis) {
        long next = nanos + millis * 1_000_000;
        nanos = next;
    }
}
