package io.binnacle.member.replication.applyloop;

import io.binnacle.member.state.commands.Refusal;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;

/**
 * The callers waiting for entries to be applied. Any thread may add a waiter; all other methods are for the apply
 * agent.
 */
final class AppliedWaits {

    /** Limits both the arrivals between two duty cycles and the number of waiters. */
    private static final int WAITS_MAX = 1 << 16;

    private final Queue<AppliedWait> arriving = new MpscVarHandleArrayQueue<>(WAITS_MAX);
    private final PriorityQueue<AppliedWait> waiting =
            new PriorityQueue<>((a, b) -> Long.compare(a.index(), b.index()));
    private volatile boolean closed;

    /** Adds a waiter. Returns false, without invoking a callback, if the queue is full or closed. Thread-safe. */
    boolean add(AppliedWait wait) {
        return !closed && arriving.offer(wait);
    }

    /** Drains newly arrived waiters. Entries up to the given index are already readable. */
    int take(long publishedIndex) {
        int taken = 0;
        for (AppliedWait wait = arriving.poll(); wait != null; wait = arriving.poll()) {
            taken++;
            if (wait.index() <= publishedIndex) {
                wait.then().run();
            } else if (waiting.size() < WAITS_MAX) {
                waiting.add(wait);
            } else {
                wait.refused().accept(Refusal.TOO_MANY_REQUESTS);
            }
        }
        return taken;
    }

    /** Releases the waiters for entries up to this index. */
    void release(long publishedIndex) {
        for (AppliedWait wait = waiting.peek(); wait != null && wait.index() <= publishedIndex; wait = waiting.peek()) {
            waiting.remove();
            wait.then().run();
        }
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /**
     * Fails the waiters that have timed out. All share one timeout and index order closely tracks arrival order, so
     * checking the head is enough.
     */
    void expire(long nowNanos) {
        for (AppliedWait wait = waiting.peek();
                wait != null && wait.deadlineNanos() - nowNanos <= 0;
                wait = waiting.peek()) {
            waiting.remove();
            wait.refused().accept(Refusal.TIMEOUT);
        }
    }

    /** Rejects all current and future waiters on shutdown. */
    void close() {
        closed = true;
        for (AppliedWait wait = arriving.poll(); wait != null; wait = arriving.poll()) {
            wait.refused().accept(Refusal.STOPPED);
        }
        for (AppliedWait wait = waiting.poll(); wait != null; wait = waiting.poll()) {
            wait.refused().accept(Refusal.STOPPED);
        }
    }

    int size() {
        return arriving.size() + waiting.size();
    }
}
