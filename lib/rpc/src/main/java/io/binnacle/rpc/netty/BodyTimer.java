package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;

/**
 * Notices a client that leaves a body unfinished: nothing comes though it is awaited. Owned by the connection's loop.
 */
final class BodyTimer {

    private final NettyLoop loop;
    private final long patienceNanos;
    private final Runnable silent;
    private boolean awaited;
    private boolean scheduled;
    private long sinceNanos;

    /** Calls {@code silent} when no byte has come for this long; 0 for never. */
    BodyTimer(NettyLoop loop, long patienceNanos, Runnable silent) {
        this.loop = loop;
        this.patienceNanos = patienceNanos;
        this.silent = silent;
    }

    /** Something came, or something changed: whether more of a body is awaited from now on. */
    void await(boolean more) {
        awaited = more && patienceNanos > 0;
        if (!awaited) return;
        sinceNanos = loop.nanoTime();
        if (!scheduled) look(patienceNanos);
    }

    /** One timer at a time, which a body that flows never moves. */
    private void look(long inNanos) {
        scheduled = true;
        var _ = loop.eventLoop()
                .schedule(
                        () -> {
                            scheduled = false;
                            long left = patienceNanos - (loop.nanoTime() - sinceNanos);
                            if (awaited && left > 0) {
                                look(left);
                            } else if (awaited) {
                                silent.run();
                            }
                        },
                        inNanos,
                        TimeUnit.NANOSECONDS);
    }
}
