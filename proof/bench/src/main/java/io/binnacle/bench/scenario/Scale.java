package io.binnacle.bench.scenario;

import io.binnacle.base.Check;

/**
 * How much of the full counts is done.
 *
 * @param part 1: all of it, what claims need; N: one Nth of the requests, keys and rests
 */
public record Scale(int part) {

    /** The smallest: rates and numbers of watchers are smaller too from here on, and the figures mean nothing. */
    public static final int QUICK_PART = 100;

    private static final int QUICK_RATE_PART = 10;

    /** Checks the range: 1 to {@value #QUICK_PART}. */
    public Scale {
        Check.that(part >= 1 && part <= QUICK_PART, "a part of 1 to %d, not %d", QUICK_PART, part);
    }

    /** A count of requests or keys. */
    long count(long full) {
        return Math.max(20, full / part);
    }

    /** Requests per second. */
    int rate(int full) {
        return isQuick() ? Math.max(1, full / QUICK_RATE_PART) : full;
    }

    /** A duration. */
    long millis(long full) {
        return Math.max(300, full / part);
    }

    /** Whether this is but a look whether everything works. */
    boolean isQuick() {
        return part == QUICK_PART;
    }
}
