package io.binnacle.etcdbrctl.backup;

import io.binnacle.etcdbrctl.schedule.Scheduler;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Repeats a duty whenever it is due or woken up, and retries it with growing pauses. */
record Routine(Context context, BackupEvent.Duty duty, Wakeups.Wakeup wakeup, Step step) {
    /** The wall clock can step, so it is read at least this often. */
    private static final Duration SLEEP_MAX = Duration.ofMinutes(1);

    @FunctionalInterface
    interface Step {
        /** Does what is due, and returns when to look again. */
        Instant run() throws IOException, InterruptedException;
    }

    Scheduler.Task start() {
        return context.start(duty.name().toLowerCase(Locale.ROOT), this::repeat);
    }

    private void repeat() throws InterruptedException {
        int failures = 0;
        while (!Thread.interrupted()) {
            Instant began = context.now();
            Instant due = attempt();
            if (due == null) {
                wakeup.await(context.settings().backoff().nanos(++failures));
            } else {
                failures = 0;
                sleep(began, due);
            }
        }
    }

    /** Runs the step once; null if it failed, which is reported. */
    @Nullable
    Instant attempt() throws InterruptedException {
        long began = context.nanoTime();
        try {
            return step.run();
        } catch (IOException e) {
            context.failed(duty, e, began);
            return null;
        }
    }

    /** Ends early if the clock goes back, since the wrong one may have put {@code due} months away. */
    private void sleep(Instant since, Instant due) throws InterruptedException {
        Instant last = since;
        for (Instant now = context.now(); now.isBefore(due) && !now.isBefore(last); now = context.now()) {
            Duration left = Duration.between(now, due);
            if (wakeup.await((left.compareTo(SLEEP_MAX) < 0 ? left : SLEEP_MAX).toNanos())) return;
            last = now;
        }
    }
}
