package io.binnacle.base;

/**
 * The time for work on a whole database, where its progress cannot be seen.
 *
 * @param nanos the limit for an empty database
 * @param fixed whether a user has chosen it, so that it holds at every size
 */
public record TimeLimit(long nanos, boolean fixed) {
    /** 5 MB a second: a slow disk that reads a page at a time. */
    private static final long NANOS_PER_BYTE = 200;

    /** Keeps a size that another process reports from overflowing a deadline. */
    private static final long BYTES_MAX = 1L << 50;

    /** The longest that one pass over this many bytes should take. */
    public static long passNanos(long bytes) {
        return NANOS_PER_BYTE * Math.clamp(bytes, 0, BYTES_MAX);
    }

    /** The limit for work that passes over this many bytes. */
    public long nanosFor(long bytes) {
        return fixed ? nanos : nanos + passNanos(bytes);
    }
}
