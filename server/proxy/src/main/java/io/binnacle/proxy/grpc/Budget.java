package io.binnacle.proxy.grpc;

import java.util.concurrent.Semaphore;

/**
 * Limits the number of calls and the memory used by their messages, across all clients. Thread-safe and non-blocking.
 */
final class Budget {

    /** The fixed cost of a call, on top of its messages. */
    private static final int UNIT_BYTES = 16 << 10;

    private final Semaphore units;

    /** Takes the total bytes that all calls may hold at once. */
    Budget(long bytes) {
        this.units = new Semaphore(Math.clamp(bytes / UNIT_BYTES, 1, Integer.MAX_VALUE));
    }

    private static int cost(int bytes) {
        return 1 + bytes / UNIT_BYTES;
    }

    /** Reserves budget for a call's message. Returns false if too little is left. */
    boolean take(int bytes) {
        return units.tryAcquire(cost(bytes));
    }

    /** Releases the budget reserved for a message of this length. */
    void release(int bytes) {
        units.release(cost(bytes));
    }
}
