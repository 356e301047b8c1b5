package io.binnacle.member.consensus;

import io.binnacle.member.apply.Refusal;
import java.util.PriorityQueue;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;

/** All who wait until an entry is applied. Anybody may join them; the rest is the apply agent's. */
final class AppliedWaits {

    /** As many may come between two turns, and as many may wait. */
    private static final int WAITS_MAX = 1 << 16;

    private final Queue<AppliedWait> arriving = new MpscVarHandleArrayQueue<>(WAITS_MAX);
    private final PriorityQueue<AppliedWait> waiting =
            new PriorityQueue<>((a, b) -> Long.compare(a.index(), b.index()));
    private volatile boolean closed;

    /** Joins; false if too many wait or nothing is applied any more, and then nobody is called. Any thread. */
    boolean add(AppliedWait wait) {
        return !closed && arriving.offer(wait);
    }

    /** Takes in who has come; up to this entry all can be read. */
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

    /** Lets those go who waited for an entry up to this one. */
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
     * Refuses those whose time is over. All wait equally long, and who came first waits for the lowest index, but for a
     * moment.
     */
    void expire(long nowNanos) {
        for (AppliedWait wait = waiting.peek();
                wait != null && wait.deadlineNanos() - nowNanos <= 0;
                wait = waiting.peek()) {
            waiting.remove();
            wait.refused().accept(Refusal.TIMEOUT);
        }
    }

    /** Refuses all, and whoever comes from now on: the member stops. */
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
