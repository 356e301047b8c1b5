package io.binnacle.jsonapi;

import io.binnacle.rpc.Loop;
import java.util.ArrayDeque;

/**
 * Limits concurrent gateway calls. etcd's gateway makes all its calls over one connection, so they share that
 * connection's limit. Excess calls wait in arrival order. Thread-safe.
 */
final class CallSlots {

    private static final int WAITING_MAX = 10_000;

    private final long openMax;
    private final ArrayDeque<Waiter> waiting = new ArrayDeque<>(); // guarded by this
    private long open; // guarded by this

    private record Waiter(Loop loop, Runnable then) {}

    /** Takes the maximum number of concurrent calls; 0 and 2^32-1 mean no limit. */
    CallSlots(long openMax) {
        this.openMax = openMax == 0 || openMax == 0xffffffffL ? Long.MAX_VALUE : openMax;
    }

    /**
     * Runs the callback on the caller's event loop once a slot is acquired, possibly immediately. Returns false if the
     * wait queue is full.
     */
    boolean take(Loop loop, Runnable then) {
        synchronized (this) {
            if (open >= openMax) return waiting.size() < WAITING_MAX && waiting.add(new Waiter(loop, then));
            open++;
        }
        then.run();
        return true;
    }

    synchronized void release() {
        Waiter next = waiting.poll();
        if (next == null) {
            open--;
        } else {
            next.loop().execute(next.then());
        }
    }
}
