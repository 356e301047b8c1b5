package io.binnacle.etcdutl;

import io.binnacle.io.OrderedTasks;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Runs one background task at a time for a single owning thread. A failure is reported once, by the next call that
 * waits.
 */
final class BackgroundWorker implements AutoCloseable {

    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }

    private final ExecutorService thread;
    private @Nullable Future<?> last;

    BackgroundWorker(String name) {
        thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
    }

    boolean isBusy() {
        return last != null && !last.isDone();
    }

    /** Waits for the previous task, then starts this one. Throws if the previous task failed. */
    void begin(Work work) throws IOException {
        await();
        last = thread.submit(() -> {
            work.run();
            return null;
        });
    }

    /** Waits for the current task and throws if it failed. */
    void await() throws IOException {
        Future<?> begun = last;
        if (begun == null) return;
        last = null;
        OrderedTasks.await(begun);
    }

    /** Waits as {@link #await} does. */
    @Override
    public void close() throws IOException {
        try {
            await();
        } finally {
            thread.shutdown();
        }
    }
}
