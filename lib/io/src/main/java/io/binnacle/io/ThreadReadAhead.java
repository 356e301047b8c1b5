package io.binnacle.io;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a bounded number of items ahead on a separate thread. Thread-safe; each call gets its own thread.
 *
 * @param name the name of the reader threads
 * @param itemsMax the maximum number of queued items
 */
public record ThreadReadAhead(String name, int itemsMax) implements ReadAhead {

    @Override
    public <T> void run(Reading<T> reading, Consumer<T> into) {
        Course<T> course = new Course<>(reading, itemsMax);
        Thread thread = Thread.ofPlatform().name(name).start(course);
        try {
            for (Next<T> next = course.next(); next.item != null; next = course.next()) into.accept(next.item);
        } finally {
            course.wanted = false;
            end(course, thread);
        }
    }

    /** Joins the thread, discarding its remaining items so that it unblocks and notices the cancellation. */
    private static void end(Course<?> course, Thread thread) {
        boolean interrupted = false;
        while (thread.isAlive()) {
            course.read.clear();
            try {
                thread.join(1);
            } catch (InterruptedException later) {
                interrupted = true;
            }
        }
        if (interrupted) Thread.currentThread().interrupt();
    }

    /** An item, or null at the end, together with the failure that ended the read, if any. */
    private record Next<T>(@Nullable T item, @Nullable Throwable failure) {}

    private static final class Course<T> implements Runnable {
        private final Reading<T> reading;
        private final BlockingQueue<Next<T>> read;
        private volatile boolean wanted = true;

        Course(Reading<T> reading, int itemsMax) {
            this.reading = reading;
            this.read = new ArrayBlockingQueue<>(itemsMax);
        }

        @Override
        public void run() {
            try {
                reading.read(item -> put(new Next<>(item, null)));
                put(new Next<>(null, null));
            } catch (RuntimeException | Error failed) { // an unreadable page raises InternalError
                put(new Next<>(null, failed));
            }
        }

        /** This thread is never interrupted, since that would close the files it reads. */
        private boolean put(Next<T> next) {
            try {
                read.put(next);
            } catch (InterruptedException impossible) {
                throw new IllegalStateException("reader interrupted", impossible);
            }
            return wanted;
        }

        Next<T> next() {
            try {
                Next<T> next = read.take();
                return switch (next.failure) {
                    case null -> next;
                    case Error error -> throw error;
                    case RuntimeException failure -> throw failure;
                    case Throwable impossible ->
                        throw new IllegalStateException("unexpected checked exception", impossible);
                };
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted while waiting for a reader", interrupted);
            }
        }
    }
}
