package io.binnacle.mvcc.watch;

/** The loop that a watch shard runs on. Executes tasks one at a time, in order, on its own thread. */
@FunctionalInterface
public interface WatchLoop {

    /** Runs a task soon. Thread-safe. */
    void execute(Runnable task);

    /**
     * Runs a task after the loop has handled all other pending work, including its connections. Call only on the loop.
     */
    default void executeLater(Runnable task) {
        execute(task);
    }
}
