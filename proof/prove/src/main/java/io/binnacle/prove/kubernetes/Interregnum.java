package io.binnacle.prove.kubernetes;

import java.time.Duration;

/**
 * Bounds the time without a leader from above: from the last linearizable read that any member answered in one term to
 * the first in a later one. Thread-safe.
 */
final class Interregnum {
    private long term;
    private long readNanos;
    private long longestNanos;

    synchronized void read(long inTerm, long nanos) {
        if (inTerm < term) return;
        if (inTerm > term && term != 0) longestNanos = Math.max(longestNanos, nanos - readNanos);
        term = inTerm;
        readNanos = nanos;
    }

    /** The longest such time since the last call; zero if the leader stayed. */
    synchronized Duration take() {
        Duration longest = Duration.ofNanos(longestNanos);
        longestNanos = 0;
        return longest;
    }
}
