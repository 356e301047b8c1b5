package io.binnacle.etcdbrctl.backup;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Repeats a duty whenever it is due or its bell rings, and retries it with growing pauses. */
record Routine(Context context, BackupEvent.Duty duty, Bell bell, Step step) {
    /** The wall clock can jump, so it is read at least this often. */
    private static final Duration NAP_MAX = Duration.ofMinutes(1);

    @FunctionalInterface
    interface Step {
        /** Does what is due, and returns when to look again. */
        Instant run() throws IOException, InterruptedException;
    }

    Task start() {
        return new Task(duty.name().toLowerCase(Locale.ROOT), context, this::repeat);
    }

    private void repeat() throws InterruptedException {
        int failures = 0;
        while (!Thread.interrupted()) {
            Instant due = attempt();
            if (due == null) {
                bell.await(context.settings().backoff().nanos(++failures));
            } else {
                failures = 0;
                sleepUntil(due);
            }
        }
    }

    /** Runs the step once; null if it failed, which is reported. */
    @Nullable
    Instant attempt() throws InterruptedException {
        long began = System.nanoTime();
        try {
            return step.run();
        } catch (IOException e) {
            context.failed(duty, e, began);
            return null;
        }
    }

    private void sleepUntil(Instant due) throws InterruptedException {
        for (Instant now = Instant.now(); now.isBefore(due); now = Instant.now()) {
            Duration left = Duration.between(now, due);
            if (bell.await((left.compareTo(NAP_MAX) < 0 ? left : NAP_MAX).toNanos())) return;
        }
    }
}
