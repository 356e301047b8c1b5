package io.binnacle.member.replication.consensus;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Generates request ids that are unique across members and restarts: the low 16 bits of the member id, then a 48-bit
 * counter seeded from the start time. Thread-safe.
 */
public final class RequestIds {

    private static final long SUFFIX_MASK = (1L << 48) - 1;

    private final long prefix;
    private final AtomicLong suffix;

    /** Seeds the generator with the member's id and start time. */
    public RequestIds(long memberId, long wallMillis) {
        this.prefix = (memberId & 0xFFFF) << 48;
        this.suffix = new AtomicLong((wallMillis & ((1L << 40) - 1)) << 8);
    }

    public long next() {
        return prefix | (suffix.incrementAndGet() & SUFFIX_MASK);
    }

    /** Whether a member, of ours or of etcd, can have made this request id. */
    public static boolean mayBeOf(long request, long memberId) {
        return request != 0 && request >>> 48 == (memberId & 0xFFFF);
    }
}
