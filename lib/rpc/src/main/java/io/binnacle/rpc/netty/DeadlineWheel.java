package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks call deadlines in a hashed timing wheel of intrusive lists, so setting or clearing one costs a few stores. A
 * deadline fires at most one tick late and never early. The wheel runs only while it has entries. Owned by one event
 * loop.
 */
final class DeadlineWheel {

    /** The deadline resolution. */
    static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private static final int SLOTS = 1024; // a power of two; five seconds per rotation

    private final @Nullable Deadline[] slots = new Deadline[SLOTS];
    private final long originNanos;
    private final Consumer<Throwable> failures;
    private long tick; // all slots up to this one have been visited
    private int waiting;

    /**
     * Starts at the given time on the loop's clock. An exception thrown by a deadline goes to {@code failures} and does
     * not affect other deadlines.
     */
    DeadlineWheel(long nowNanos, Consumer<Throwable> failures) {
        originNanos = nowNanos;
        this.failures = failures;
    }

    /** A wheel entry, subclassed by anything that has a deadline. */
    abstract static class Deadline {
        private @Nullable Deadline previous;
        private @Nullable Deadline next;
        private long atTick = -1; // not on the wheel

        /** Called when the deadline expires, after the entry has been removed from the wheel. */
        abstract void expired();
    }

    boolean isEmpty() {
        return waiting == 0;
    }

    void add(Deadline deadline, long nowNanos, long atNanos) {
        Check.that(deadline.atTick < 0, "deadline set twice");
        if (waiting == 0) tick = Math.max(tick, ticks(nowNanos)); // the wheel does not advance while empty
        deadline.atTick = Math.max(tick + 1, ticks(atNanos) + 1);
        int slot = (int) (deadline.atTick & (SLOTS - 1));
        Deadline head = slots[slot];
        deadline.next = head;
        if (head != null) head.previous = deadline;
        slots[slot] = deadline;
        waiting++;
    }

    void remove(Deadline deadline) {
        if (deadline.atTick < 0) return;
        Deadline next = deadline.next;
        Deadline previous = deadline.previous;
        if (next != null) next.previous = previous;
        if (previous != null) {
            previous.next = next;
        } else {
            slots[(int) (deadline.atTick & (SLOTS - 1))] = next;
        }
        deadline.next = null;
        deadline.previous = null;
        deadline.atTick = -1;
        waiting--;
    }

    /** When {@link #advance} may next have work: at the first occupied slot, within one rotation. */
    long nextNanos() {
        long at = tick + 1;
        while (at < tick + SLOTS && slots[(int) (at & (SLOTS - 1))] == null) at++;
        return originNanos + at * TICK_NANOS;
    }

    /** Fires all expired deadlines. */
    void advance(long nowNanos) {
        long until = ticks(nowNanos);
        long from = Math.max(tick + 1, until - SLOTS + 1); // one rotation visits every slot
        tick = until;
        for (long at = from; at <= until && waiting > 0; at++) fire((int) (at & (SLOTS - 1)), until);
    }

    private void fire(int slot, long until) {
        Deadline deadline = slots[slot];
        while (deadline != null) {
            Deadline next = deadline.next;
            if (deadline.atTick <= until) {
                remove(deadline);
                expire(deadline); // may add later entries or remove any, so rescan the slot
                next = slots[slot];
                while (next != null && next.atTick > until) next = next.next;
            }
            deadline = next;
        }
    }

    private void expire(Deadline deadline) {
        try {
            deadline.expired();
        } catch (RuntimeException | Error thrown) { // other deadlines must still fire
            failures.accept(thrown);
        }
    }

    private long ticks(long nanos) {
        return Math.max(0, (nanos - originNanos) / TICK_NANOS);
    }
}
