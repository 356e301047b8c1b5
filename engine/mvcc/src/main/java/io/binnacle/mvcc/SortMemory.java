package io.binnacle.mvcc;

import io.binnacle.base.Check;
import java.util.concurrent.Semaphore;

/**
 * The heap that reads may hold together for what has to be sorted before it is answered. Who finds no room is refused,
 * so no number of them exhausts the member. Safe for all threads.
 */
final class SortMemory {

    private static final int BLOCK_BYTES = 64 << 10;

    private final Semaphore blocks;

    /** This much memory, in blocks of {@value #BLOCK_BYTES} bytes; less than one of them is none. */
    SortMemory(long bytesMax) {
        Check.that(bytesMax >= 0, "%d bytes to sort in", bytesMax);
        blocks = new Semaphore((int) Math.min(Integer.MAX_VALUE, bytesMax / BLOCK_BYTES));
    }

    /** What one read holds. For one thread at a time. */
    final class Share {
        private long usedBytes;
        private int held;

        /**
         * Asks for more memory, or gives some back if the amount is negative; false if there is no room, and nothing
         * changed.
         */
        boolean add(long bytes) {
            int wanted = (int) Math.min(Integer.MAX_VALUE, (usedBytes + bytes + BLOCK_BYTES - 1) / BLOCK_BYTES);
            if (wanted > held) {
                if (!blocks.tryAcquire(wanted - held)) return false;
                held = wanted;
            }
            usedBytes += bytes;
            return true;
        }

        /** Lets others have what it does not use any more. */
        void trim() {
            int wanted = (int) ((usedBytes + BLOCK_BYTES - 1) / BLOCK_BYTES);
            blocks.release(held - wanted);
            held = wanted;
        }

        /** Gives everything back. Safe to repeat. */
        void release() {
            usedBytes = 0;
            trim();
        }
    }
}
