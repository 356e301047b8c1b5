package io.binnacle.embedded;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Bounded waits for state that members publish without notifying anyone. */
final class Wait {

    /** Longer than the longest election, which is twice the limit of {@code --election-timeout}. */
    private static final long SECONDS_MAX = 120;

    private static final long POLL_NANOS = TimeUnit.MICROSECONDS.toNanos(200);
    private static final long NUDGE_NANOS = TimeUnit.MILLISECONDS.toNanos(25);

    private Wait() {}

    static void until(String what, BooleanSupplier condition) {
        until(what, condition, () -> {});
    }

    /** Also runs {@code nudge}, at once and then periodically, for requests that Raft may drop. */
    static void until(String what, BooleanSupplier condition, Runnable nudge) {
        long began = System.nanoTime();
        long nudged = began - NUDGE_NANOS;
        while (!condition.getAsBoolean()) {
            long now = System.nanoTime();
            if (Thread.currentThread().isInterrupted()) {
                throw new IllegalStateException("interrupted while waiting for " + what);
            }
            if (now - began > TimeUnit.SECONDS.toNanos(SECONDS_MAX)) {
                throw new IllegalStateException(
                        "waited " + SECONDS_MAX + " s for " + what + "; withDebug(true) shows the members' log");
            }
            if (now - nudged >= NUDGE_NANOS) {
                nudge.run();
                nudged = now;
            }
            LockSupport.parkNanos(Math.max(POLL_NANOS, Math.min((now - began) / 16, NUDGE_NANOS)));
        }
    }
}
