package io.binnacle.io;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Runs tasks on other threads, and hands their results and failures to its one owner in the order of submission. The
 * owner bounds how many are pending. Threads start with the first tasks.
 */
public final class OrderedTasks<T> implements AutoCloseable {

    /** Work for another thread. */
    @FunctionalInterface
    public interface Task<T> {
        T run() throws IOException;
    }

    private final ExecutorService threads;
    private final Deque<Future<T>> pending = new ArrayDeque<>();

    /** With one thread, each task runs after the one before and sees what that has done. */
    public OrderedTasks(String name, int threadsMax) {
        threads = Executors.newFixedThreadPool(
                threadsMax, Thread.ofPlatform().name(name + "-", 1).daemon().factory());
    }

    public void submit(Task<T> task) {
        pending.add(threads.submit(task::run));
    }

    /** The number of results that {@link #next} has yet to return. */
    public int pending() {
        return pending.size();
    }

    /** Waits for the oldest task, and returns or throws what it did. If the wait is interrupted, it stays pending. */
    public T next() throws IOException {
        Future<T> oldest = pending.remove();
        try {
            return await(oldest);
        } catch (InterruptedIOException interrupted) {
            if (oldest.state() != Future.State.FAILED) pending.addFirst(oldest);
            throw interrupted;
        }
    }

    /** Waits for any task, and returns or throws what it did. An interrupt ends the wait, and stays set. */
    public static <T> T await(Future<T> task) throws IOException {
        try {
            return task.get();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        } catch (ExecutionException failed) {
            if (failed.getCause() instanceof IOException cause) throw cause;
            if (failed.getCause() instanceof RuntimeException cause) throw cause;
            throw new IllegalStateException(failed.getCause());
        }
    }

    /** Like {@link #close}, but lets all tasks run to their end, even if the owner has been interrupted. */
    public void drain() {
        boolean interrupted = Thread.interrupted();
        threads.close();
        if (interrupted) Thread.currentThread().interrupt();
    }

    /** Drops the waiting tasks, interrupts the running ones and waits for their end. */
    @Override
    public void close() {
        threads.shutdownNow();
        threads.close();
    }
}
