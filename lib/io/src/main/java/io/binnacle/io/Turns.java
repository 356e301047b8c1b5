package io.binnacle.io;

import io.binnacle.base.Check;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Limits how many long-running tasks of one kind run concurrently, and queues the rest. Thread-safe. */
public final class Turns {

    private final int atOnceMax;
    private final int waitingMax;
    private final ArrayDeque<Consumer<Runnable>> waiting = new ArrayDeque<>(); // its monitor guards both it and running
    private int running;

    /** Sets the maximum number of running tasks (at least one) and of queued tasks. */
    public Turns(int atOnceMax, int waitingMax) {
        Check.that(
                atOnceMax >= 1 && waitingMax >= 0,
                "invalid turn limits: %d concurrent, %d waiting",
                atOnceMax,
                waitingMax);
        this.atOnceMax = atOnceMax;
        this.waitingMax = waitingMax;
    }

    /**
     * Starts a task as soon as a slot is free.
     *
     * @param begin called once, on this thread or on one that releases a slot; must not block. It receives a callback
     *     that releases its slot, which must be called once, from any thread
     * @return false if the queue is full, in which case nothing is called
     */
    public boolean take(Consumer<Runnable> begin) {
        synchronized (waiting) {
            if (running == atOnceMax) {
                if (waiting.size() == waitingMax) return false;
                waiting.add(begin);
                return true;
            }
            running++;
        }
        begin.accept(this::end);
        return true;
    }

    private void end() {
        @Nullable Consumer<Runnable> next;
        synchronized (waiting) {
            next = waiting.poll();
            if (next == null) running--;
        }
        if (next != null) next.accept(this::end);
    }
}
