package io.binnacle.archive.journal;

import io.binnacle.io.OrderedTasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Overlaps requests to a store, whose time is mostly waiting. */
public final class Parallel {

    /** The work for one input. */
    @FunctionalInterface
    public interface Task<T> {
        /** Runs on any thread. */
        void run(T input) throws IOException;
    }

    private Parallel() {}

    /** Runs the task for all inputs. A failure stops the rest, and no task outlives the call. */
    public static <T> void each(Collection<T> inputs, int threads, Task<T> task) throws IOException {
        if (inputs.size() <= 1) {
            for (T input : inputs) task.run(input);
            return;
        }
        ExecutorService pool = Executors.newFixedThreadPool(
                threads, Thread.ofVirtual().name("archive").factory());
        try {
            List<Future<T>> results = new ArrayList<>();
            for (T input : inputs) {
                results.add(pool.submit(() -> {
                    task.run(input);
                    return input;
                }));
            }
            for (Future<T> result : results) OrderedTasks.await(result);
        } finally {
            pool.shutdownNow();
            pool.close();
        }
    }
}
