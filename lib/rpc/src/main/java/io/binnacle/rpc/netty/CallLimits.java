package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the load a client can cause by cancelling calls immediately: how often it may do so, and how many cancelled
 * calls may still have work running on other threads. Owned by the connection's loop; the start and end of such work
 * may be reported from any thread.
 */
final class CallLimits {

    private static final int RESETS_MAX = 200; // per window, as in Netty's own servers
    /** Per window. A client that makes the loop late by its own flood must still be stopped. */
    private static final int EXCUSED_MAX = 20_000;

    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int ORPHANS_MAX = 100; // applies if concurrent calls are unlimited

    private final RpcConfig config;
    private final AtomicInteger orphans = new AtomicInteger();
    private long windowStartNanos;
    private int resets;
    private int excused;

    CallLimits(RpcConfig config) {
        this.config = config;
    }

    /**
     * Records a stream that was reset soon after it was read, either by the client or because of a client error.
     *
     * @param inBacklog whether the call may have timed out unread, during a pause of the server
     */
    void reset(long nowNanos, boolean inBacklog) {
        if (resets + excused == 0 || nowNanos - windowStartNanos >= WINDOW_NANOS) {
            windowStartNanos = nowNanos;
            resets = 0;
            excused = 0;
        }
        if (inBacklog && excused < EXCUSED_MAX) {
            excused++;
        } else {
            resets++;
        }
    }

    /** Whether there were too many resets in a short time. */
    boolean tooManyResets() {
        return resets > RESETS_MAX;
    }

    /** Whether a new call may start, given the number of open calls including the new one. */
    boolean admits(int openCalls) {
        int working = orphans.get();
        if (working == 0) return true;
        return config.limitsStreams() ? openCalls + working <= config.maxConcurrentStreams() : working < ORPHANS_MAX;
    }

    /** Tracks the work done for one call on other threads. */
    final class Aside {
        private static final int OVER = 1 << 30; // added when the call ends

        private final AtomicInteger state = new AtomicInteger(); // tasks in progress

        void begin() {
            if (state.getAndIncrement() == OVER) orphans.incrementAndGet();
        }

        void end() {
            if (state.decrementAndGet() == OVER) orphans.decrementAndGet();
        }

        /** Records that the call was cancelled. Call only once. */
        void cancelled() {
            if (state.getAndAdd(OVER) > 0) orphans.incrementAndGet();
        }
    }
}
