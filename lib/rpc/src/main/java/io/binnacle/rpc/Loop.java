package io.binnacle.rpc;

/** A single thread that owns connections and everything that belongs to them. */
public interface Loop {

    /**
     * Runs a task on the loop soon, preserving the calling thread's submission order. Thread-safe. Costs one queue slot
     * and at most one wakeup: queued tasks run as a batch and their writes are flushed together. Once the loop has
     * ended, and its connections with it, the task is dropped.
     */
    void execute(Runnable task);

    /**
     * Runs a step of long work, such as a large response, so that it cannot keep the loop from other requests. Such
     * steps run in order, and only a few between two looks at the sockets. Call only on the loop. A loop that has no
     * sockets runs the step at once.
     */
    default void giveWay(Runnable step) {
        step.run();
    }

    /**
     * Runs short work at once, unless this request's connection has kept the loop busy with such work for some
     * milliseconds. It then runs after the other connections have been served. Call only on the loop.
     */
    default void inSlice(Runnable work) {
        work.run();
    }

    /**
     * Whether over a MiB of responses waits for this request's connection. Another long one then gains nothing by
     * haste, and should {@link #giveWay}. Call only on the loop.
     */
    default boolean hasBacklog() {
        return false;
    }

    /** Whether the caller runs on this loop. */
    boolean inLoop();

    /**
     * Runs a task on the loop after a delay. Call only on the loop.
     *
     * @param delayNanos the delay in nanoseconds; the timer may fire a few milliseconds late, but never early
     */
    Timer schedule(Runnable task, long delayNanos);

    /** This loop's index, counted from 0. It never changes, so it can be used to select a shard. */
    int index();

    /**
     * Wraps work for another thread so that anything it throws is rethrown as a task on this loop. A failure in work
     * offloaded for a request therefore fails only that request.
     */
    default Runnable elsewhere(Runnable work) {
        return () -> {
            try {
                work.run();
            } catch (RuntimeException | Error thrown) { // handled by this loop's owner
                execute(() -> {
                    throw thrown;
                });
            }
        };
    }

    /** The monotonic clock for deadlines and timers, in nanoseconds. Compare values by subtraction. Thread-safe. */
    long nanoTime();

    /** A scheduled task. */
    interface Timer {
        /** Cancels the task if it has not run yet. Call only on the loop. */
        void cancel();
    }
}
