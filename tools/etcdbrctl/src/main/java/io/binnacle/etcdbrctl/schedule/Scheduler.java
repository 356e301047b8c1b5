package io.binnacle.etcdbrctl.schedule;

import io.binnacle.base.Threads;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** The writer's threads, waits and monotonic time, which a test can run in a seeded order. Thread-safe. */
public interface Scheduler {
    /** What a thread does until it is done or interrupted. */
    @FunctionalInterface
    interface Work {
        void run() throws InterruptedException;
    }

    /** A started thread. */
    interface Task extends AutoCloseable {
        void join(long nanos) throws InterruptedException;

        void interrupt();

        /** Interrupts and waits briefly. A thread that is stuck in a store's client is left behind. */
        @Override
        default void close() {
            interrupt();
            try {
                join(TimeUnit.SECONDS.toNanos(3));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Monotonic time, for durations and deadlines. */
    long nanoTime();

    /** Starts a thread, whose unexpected exception goes to {@code crash}. */
    Task start(String name, Threads.Report crash, Work work);

    /**
     * Waits for a condition. The caller holds the monitor, and whoever makes the condition true notifies it.
     *
     * @return false on timeout
     */
    boolean await(Object monitor, BooleanSupplier condition, long nanos) throws InterruptedException;
}
