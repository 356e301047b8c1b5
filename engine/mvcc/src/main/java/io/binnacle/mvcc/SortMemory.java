package io.binnacle.mvcc;

import io.binnacle.base.Check;
import java.util.concurrent.Semaphore;

/**
 * The heap budget shared by all reads that sort their results. A read that does not fit is rejected, so no number of
 * reads can exhaust the member's memory. Thread-safe.
 */
final class SortMemory {

    /** Less than a call takes, since every sorted response holds a block until its client has read it. */
    private static final int BLOCK_BYTES = 1 << 10;

    private final Semaphore blocks;

    /** Creates a budget of the given size, rounded down to blocks of {@value #BLOCK_BYTES} bytes. */
    SortMemory(long bytesMax) {
        Check.that(bytesMax >= 0, "invalid sort memory limit: %d bytes", bytesMax);
        blocks = new Semaphore((int) Math.min(Integer.MAX_VALUE, bytesMax / BLOCK_BYTES));
    }

    /** The memory reserved by one read. Use from one thread at a time. */
    final class Share {
        private long usedBytes;
        private int held;

        /**
         * Reserves more memory, or returns some if the amount is negative. Returns false, changing nothing, if not
         * enough is available.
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

        /** Releases unused blocks to other reads. */
        void trim() {
            int wanted = (int) ((usedBytes + BLOCK_BYTES - 1) / BLOCK_BYTES);
            blocks.release(held - wanted);
            held = wanted;
        }

        /** Releases all reserved memory. Idempotent. */
        void release() {
            usedBytes = 0;
            trim();
        }
    }
}
