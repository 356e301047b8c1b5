package io.binnacle.client;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Something that happens after a time, and then each second, until this is closed: a thread that writes to a socket
 * cannot look at the clock.
 */
final class Alarm implements AutoCloseable {
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final ScheduledFuture<?> due;

    Alarm(long nanos, Runnable then) {
        due = TIMER.scheduleWithFixedDelay(then, nanos, AGAIN_NANOS, TimeUnit.NANOSECONDS);
    }

    private static ScheduledThreadPoolExecutor timer() {
        ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("alarms").factory());
        timer.setRemoveOnCancelPolicy(true);
        return timer;
    }

    @Override
    public void close() {
        due.cancel(false);
    }
}
