package io.binnacle.restore;

import java.time.Instant;

/**
 * Chooses the term in which a restored or recovered member wakes up. Clients such as Patroni remember the highest term
 * of a cluster id, and refuse every answer with a lower one.
 *
 * <p>No file says how far the lost members got, or a cluster that was made from the same data before. So the term is
 * the Unix time in milliseconds: no cluster keeps up one election a millisecond, so none can have overtaken the clock.
 */
public final class RestoredTerm {
    /** For elections that left no trace. It counts only if the clock is behind that of an earlier restore. */
    private static final long MARGIN = 1_000;

    private RestoredTerm() {}

    /** A term above all that can have followed the {@code known} one by now. */
    public static long after(long known, Instant now) {
        return Math.max(now.toEpochMilli(), known + MARGIN);
    }
}
