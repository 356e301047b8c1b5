package io.binnacle.etcdbrctl.backup;

import io.binnacle.base.Threads;
import java.time.Duration;

/** A thread that works until it is done or interrupted. */
final class Task implements AutoCloseable {
    private static final Duration STOP_MAX = Duration.ofSeconds(3);

    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    private final Thread thread;

    /** Starts the thread. */
    Task(String name, Context context, Work work) {
        thread = Threads.platform(name, (reason, cause) -> context.report(new BackupEvent.Crashed(reason, cause)))
                .daemon()
                .start(() -> {
                    try {
                        work.run();
                    } catch (InterruptedException stopped) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /** Waits for the work to end; false on timeout. */
    boolean await(Duration most) throws InterruptedException {
        return thread.join(most);
    }

    void interrupt() {
        thread.interrupt();
    }

    /** Stops the thread. One that is stuck in a store's client is left behind, which the journal makes harmless. */
    @Override
    public void close() {
        interrupt();
        try {
            await(STOP_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
