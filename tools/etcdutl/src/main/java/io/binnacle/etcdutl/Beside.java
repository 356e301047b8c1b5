package io.binnacle.etcdutl;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * One piece of work at a time beside what its owner does, which is one thread. A failure is told once, at the next call
 * that waits.
 */
final class Beside implements AutoCloseable {

    /** What is done beside. */
    @FunctionalInterface
    interface Work {
        void run() throws IOException;
    }

    private final ExecutorService thread;
    private @Nullable Future<?> last;

    Beside(String name) {
        thread = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name(name).daemon().factory());
    }

    /** Whether what was begun goes on. */
    boolean isBusy() {
        return last != null && !last.isDone();
    }

    /** Begins with this once the work before is done; fails if that did. */
    void begin(Work work) throws IOException {
        await();
        last = thread.submit(() -> {
            work.run();
            return null;
        });
    }

    /** Waits for what was begun, and fails if that did. */
    void await() throws IOException {
        Future<?> begun = last;
        if (begun == null) return;
        last = null;
        try {
            begun.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while a copy was made");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failed) throw failed;
            throw new IllegalStateException(e.getCause());
        }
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
