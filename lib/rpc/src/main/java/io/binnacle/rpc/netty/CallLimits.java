package io.binnacle.rpc.netty;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bounds what a client causes by calls that it cancels at once: how often it may do so, and how many of them may have
 * work going on elsewhere that nobody waits for any more. Owned by the connection's loop; the beginning and end of such
 * work may be told from any thread.
 */
final class CallLimits {

    private static final int RESETS_MAX = 200; // in a window, as Netty's own servers have it
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int ORPHANS_MAX = 100; // where calls are not limited

    private final RpcConfig config;
    private final AtomicInteger orphans = new AtomicInteger();
    private long windowStartNanos;
    private int resets;

    CallLimits(RpcConfig config) {
        this.config = config;
    }

    /** A stream was reset soon after its beginning: by its client, or for a mistake of the client. */
    void reset(long nowNanos) {
        if (resets == 0 || nowNanos - windowStartNanos >= WINDOW_NANOS) {
            windowStartNanos = nowNanos;
            resets = 0;
        }
        resets++;
    }

    /** Whether there were too many resets in a short time. */
    boolean tooManyResets() {
        return resets > RESETS_MAX;
    }

    /** Whether one more call may begin beside those that are open, itself among them. */
    boolean admits(int openCalls) {
        int working = orphans.get();
        if (working == 0) return true;
        return config.limitsStreams() ? openCalls + working <= config.maxConcurrentStreams() : working < ORPHANS_MAX;
    }

    /** Work that is done for one call on other threads. */
    final class Aside {
        private static final int OVER = 1 << 30; // added when the call ends

        private final AtomicInteger state = new AtomicInteger(); // pieces of work under way

        /** A piece of work begins. */
        void begin() {
            if (state.getAndIncrement() == OVER) orphans.incrementAndGet();
        }

        /** A piece of work has ended. */
        void end() {
            if (state.decrementAndGet() == OVER) orphans.decrementAndGet();
        }

        /** The call was cancelled; once. */
        void cancelled() {
            if (state.getAndAdd(OVER) > 0) orphans.incrementAndGet();
        }
    }
}
