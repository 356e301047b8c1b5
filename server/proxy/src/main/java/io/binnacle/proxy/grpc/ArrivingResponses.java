package io.binnacle.proxy.grpc;

import io.binnacle.base.Allowance;
import io.binnacle.base.HeapShares;
import java.util.concurrent.Semaphore;

/**
 * Bounds the responses that are on their way from a member to their client's event loop. A member sends all of a burst
 * at once, the length of a response is known only when it begins, and the loop may be slower than the member.
 * Thread-safe.
 */
final class ArrivingResponses {

    /** Smaller responses are covered by the fixed cost of their calls. */
    private static final int UNIT_BYTES = 16 << 10;
    /** A response up to this size borrows its room, so that it does not wait behind another client's megabytes. */
    private static final int SHORT_BYTES_MAX = 64 << 10;

    private final int unitsMax;
    private final Semaphore units;
    private final Allowance lender;

    /**
     * A response that is longer than {@code bytesMax} arrives alone.
     *
     * @param lender has further room for short responses, and for those to writes, which cannot be asked for again
     */
    ArrivingResponses(long bytesMax, Allowance lender) {
        this.lender = lender;
        unitsMax = Math.clamp(bytesMax / UNIT_BYTES, 1, Integer.MAX_VALUE);
        units = new Semaphore(unitsMax, true);
    }

    /** The room of one request, over all of its attempts. */
    final class Claim implements AutoCloseable {
        // Guarded by this.
        private int taken;
        private int refused;
        private long borrowedBytes;
        private boolean closed;

        /** Takes room for a response that has begun, unless there is none or others wait for it. Never blocks. */
        synchronized boolean tryTake(int bytes) {
            int wanted = Math.min(bytes / UNIT_BYTES, unitsMax);
            if (wanted <= taken || (bytes <= SHORT_BYTES_MAX && tryBorrow(bytes))) return true;
            if (closed || units.hasQueuedThreads() || !units.tryAcquire(wanted - taken)) {
                refused = wanted;
                return false;
            }
            taken = wanted;
            return true;
        }

        /** As {@link #tryTake}, for the response to a write. */
        synchronized boolean tryTakeForWrite(int bytes) {
            return (bytes > SHORT_BYTES_MAX && tryBorrow(bytes)) || tryTake(bytes);
        }

        private boolean tryBorrow(int bytes) {
            long wanted = HeapShares.arrayBytes(bytes);
            if (closed || !lender.tryTake(wanted)) return false;
            borrowedBytes += wanted;
            return true;
        }

        synchronized boolean wasRefused() {
            return refused > 0;
        }

        /** Waits for the room that was refused. Returns false if none was. Call between two attempts. */
        boolean awaitRefused() throws InterruptedException {
            int wanted;
            synchronized (this) {
                wanted = refused;
                if (wanted == 0) return false;
                units.release(taken); // or two that wait could each hold what the other needs
                taken = refused = 0;
            }
            units.acquire(wanted);
            synchronized (this) {
                taken = wanted;
            }
            return true;
        }

        @Override
        public synchronized void close() {
            closed = true;
            units.release(taken);
            taken = 0;
            lender.give(borrowedBytes);
            borrowedBytes = 0;
        }
    }
}
