package io.binnacle.io;

import io.binnacle.base.Check;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Bounds how much long work of one kind goes on at a time; the rest waits in line. Safe for all threads. */
public final class Turns {

    private final int atOnceMax;
    private final int waitingMax;
    private final ArrayDeque<Consumer<Runnable>> waiting = new ArrayDeque<>(); // guarded by itself, with running
    private int running;

    /** Bounds how many run at a time, at least one, and how many more may wait. */
    public Turns(int atOnceMax, int waitingMax) {
        Check.that(atOnceMax >= 1 && waitingMax >= 0, "%d turns at once, %d waiting", atOnceMax, waitingMax);
        this.atOnceMax = atOnceMax;
        this.waitingMax = waitingMax;
    }

    /**
     * Begins some work as soon as it has its turn.
     *
     * @param begin called once, on this thread or on one that ends a turn; must not block. It is given what ends its
     *     own turn, to be called once, by any thread
     * @return false if too many wait; then nothing will be called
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
