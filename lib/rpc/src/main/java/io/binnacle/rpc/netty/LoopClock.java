package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The time in which an event loop has been able to serve. The clock stands still while the loop is late for its tick,
 * as when the process is stopped or short of CPU. Handshakes are timed by it, since a client can do nothing
 * meanwhile. Only the loop ticks, and any thread may read.
 */
final class LoopClock {
    /** Up to this much of a pause goes unnoticed. It is half of the shortest time that a client is given. */
    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    /** The time for reading what clients have sent during a pause. */
    private static final long BACKLOG_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The next tick, the sum of all delays, and when the backlog of the latest pause has been read. */
    private record Reading(long dueNanos, long lostNanos, long caughtUpNanos) {}

    private final LongSupplier nanoTime;
    private volatile Reading reading;

    LoopClock(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        long now = nanoTime.getAsLong();
        reading = new Reading(now + TICK_NANOS, 0, now);
    }

    /** The next tick is due {@link #TICK_NANOS} from now. */
    void tick() {
        Reading last = reading;
        long now = nanoTime.getAsLong();
        long lateNanos = Math.max(0, now - last.dueNanos);
        long caughtUpNanos = lateNanos >= TICK_NANOS ? now + BACKLOG_NANOS : last.caughtUpNanos;
        reading = new Reading(now + TICK_NANOS, last.lostNanos + lateNanos, caughtUpNanos);
    }

    long nanos() {
        Reading last = reading;
        long now = nanoTime.getAsLong();
        return now - Math.max(0, now - last.dueNanos) - last.lostNanos;
    }

    /** Whether what the loop reads now may have been sent long ago, because it has missed a whole tick. */
    boolean readsBacklog() {
        Reading last = reading;
        long now = nanoTime.getAsLong();
        return now - last.dueNanos >= TICK_NANOS || now - last.caughtUpNanos < 0;
    }
}
