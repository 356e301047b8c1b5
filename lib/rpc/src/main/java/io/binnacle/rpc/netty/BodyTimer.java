package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;

/** Detects a client that stalls while more of a request body is expected. Owned by the connection's loop. */
final class BodyTimer {

    private final NettyLoop loop;
    private final long patienceNanos;
    private final Runnable silent;
    private boolean awaited;
    private boolean scheduled;
    private long dueNanos;

    /** Calls {@code silent} when no data has arrived for the given time; 0 disables the timeout. */
    BodyTimer(NettyLoop loop, long patienceNanos, Runnable silent) {
        this.loop = loop;
        this.patienceNanos = patienceNanos;
        this.silent = silent;
    }

    /**
     * Sets whether more of the body is expected. Call when data arrives or the state changes.
     *
     * @param askedNanos the reader's own patience, which counts if it is longer
     */
    void await(boolean more, long askedNanos) {
        awaited = more && patienceNanos > 0;
        if (!awaited) return;
        dueNanos = loop.nanoTime() + Math.max(patienceNanos, askedNanos);
        if (!scheduled) look(patienceNanos);
    }

    /** Only one timer is pending at a time, and incoming data never reschedules it. */
    private void look(long inNanos) {
        scheduled = true;
        var unused = loop.eventLoop()
                .schedule(
                        () -> {
                            scheduled = false;
                            long left = dueNanos - loop.nanoTime();
                            if (awaited && left > 0) {
                                look(Math.min(left, patienceNanos));
                            } else if (awaited) {
                                silent.run();
                            }
                        },
                        inNanos,
                        TimeUnit.NANOSECONDS);
    }
}
