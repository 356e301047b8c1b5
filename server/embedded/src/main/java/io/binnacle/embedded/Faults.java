package io.binnacle.embedded;

import io.binnacle.io.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/** The faults of one member that outlast a restart, and its clock. Thread-safe. */
final class Faults implements Clock {

    /** Keeps deadline arithmetic far from overflow. */
    private static final Duration SPAN_MAX = Duration.ofDays(50 * 365);

    private final AtomicLong aheadNanos = new AtomicLong();
    private final AtomicLong wallOffsetMillis = new AtomicLong();
    private volatile long syncDelayNanos;
    private volatile boolean cutOff;

    @Override
    public long nanoTime() {
        return System.nanoTime() + aheadNanos.get();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis() + wallOffsetMillis.get();
    }

    void jump(Duration by) {
        if (by.abs().compareTo(SPAN_MAX.minusNanos(aheadNanos.get())) > 0) {
            throw new IllegalArgumentException("a clock can jump by 50 years in all, not by another " + by);
        }
        wallOffsetMillis.addAndGet(by.toMillis());
        if (!by.isNegative()) aheadNanos.addAndGet(by.toNanos());
    }

    void delaySyncs(Duration delay) {
        if (delay.isNegative() || delay.compareTo(SPAN_MAX) > 0) {
            throw new IllegalArgumentException("a disk's delay must be between zero and 50 years, not " + delay);
        }
        syncDelayNanos = delay.toNanos();
    }

    long syncDelayNanos() {
        return syncDelayNanos;
    }

    void cutOff(boolean cut) {
        cutOff = cut;
    }

    boolean isCutOff() {
        return cutOff;
    }

    /** The monotonic clock stays ahead: it must not go back, and its origin means nothing. */
    void clear() {
        wallOffsetMillis.set(0);
        syncDelayNanos = 0;
        cutOff = false;
    }
}
