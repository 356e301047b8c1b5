package io.binnacle.jsonapi;

import io.binnacle.rpc.Loop;
import java.util.ArrayDeque;

/**
 * How many calls of the gateway may be open at once: etcd's gateway makes them all over one connection, so that they
 * share the limit of one. Further ones wait, in the order they came. Safe for all threads.
 */
final class CallSlots {

    private static final int WAITING_MAX = 10_000;

    private final long openMax;
    private final ArrayDeque<Waiter> waiting = new ArrayDeque<>(); // guarded by this
    private long open; // guarded by this

    private record Waiter(Loop loop, Runnable then) {}

    /** Allows a number of calls at once; 0 and 2^32-1 mean no limit. */
    CallSlots(long openMax) {
        this.openMax = openMax == 0 || openMax == 0xffffffffL ? Long.MAX_VALUE : openMax;
    }

    /** Goes on with a slot, on the loop whose caller this is, now or later; false if too many wait already. */
    boolean take(Loop loop, Runnable then) {
        synchronized (this) {
            if (open >= openMax) return waiting.size() < WAITING_MAX && waiting.add(new Waiter(loop, then));
            open++;
        }
        then.run();
        return true;
    }

    /** Gives a slot back. */
    synchronized void release() {
        Waiter next = waiting.poll();
        if (next == null) {
            open--;
        } else {
            next.loop().execute(next.then());
        }
    }
}
