package io.binnacle.proxy.grpc;

import java.util.concurrent.Semaphore;

/** Bounds calls and the memory of their messages, all clients' together. Any thread; does not block. */
final class Budget {

    /** What a call costs besides its messages. */
    private static final int UNIT_BYTES = 16 << 10;

    private final Semaphore units;

    /** With the bytes that all calls together may hold at once. */
    Budget(long bytes) {
        this.units = new Semaphore(Math.clamp(bytes / UNIT_BYTES, 1, Integer.MAX_VALUE));
    }

    private static int cost(int bytes) {
        return 1 + bytes / UNIT_BYTES;
    }

    /** Takes what a message of a call needs; false if there is not as much left. */
    boolean take(int bytes) {
        return units.tryAcquire(cost(bytes));
    }

    /** Gives back what was taken for a message of this length. */
    void release(int bytes) {
        units.release(cost(bytes));
    }
}
