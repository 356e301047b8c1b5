package io.binnacle.client;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Runs an action after a delay and then every second until closed. Needed because a thread blocked in a socket write
 * cannot check its deadline.
 */
final class Alarm implements AutoCloseable {
    private static final long AGAIN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final ScheduledThreadPoolExecutor TIMER = timer();

    private final ScheduledFuture<?> due;

    Alarm(long nanos, Runnable then) {
        Thread.UncaughtExceptionHandler owner = Thread.currentThread().getUncaughtExceptionHandler();
        // the timer would hide it and stop repeating
        Runnable reporting = () -> {
            try {
                then.run();
            } catch (RuntimeException | Error failed) {
                owner.uncaughtException(Thread.currentThread(), failed);
            }
        };
        due = TIMER.scheduleWithFixedDelay(reporting, nanos, AGAIN_NANOS, TimeUnit.NANOSECONDS);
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
