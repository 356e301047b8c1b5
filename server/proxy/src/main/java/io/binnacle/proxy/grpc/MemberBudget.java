package io.binnacle.proxy.grpc;

import io.binnacle.rpc.flow.Budget;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A {@link Budget} for the requests to one member, or for its responses. Each payer has a share. Thread-safe. */
final class MemberBudget {

    private final Budget budget;
    private final Map<Object, Payer> payers = new HashMap<>(); // guarded by this

    /** Kept for as long as it has permits. */
    private final class Payer {
        final Budget.Share share = budget.new Share();
        int permits;
    }

    MemberBudget(long bytesMax) {
        budget = new Budget(bytesMax);
    }

    /** Asks for a permit, and unparks this thread if it is granted later. Without a payer it has a share to itself. */
    Permit acquire(@Nullable String payer, long bytes) {
        Permit asked = new Permit(payer, bytes);
        Thread waiter = Thread.currentThread();
        Runnable wake = () -> {
            asked.granted = true;
            LockSupport.unpark(waiter);
        };
        if (asked.permit.acquire(bytes, wake)) asked.granted = true;
        return asked;
    }

    /** See {@link Budget#retry}. */
    void retry() {
        budget.retry();
    }

    long usedBytes() {
        return budget.usedBytes();
    }

    private synchronized Budget.Share enter(Object key) {
        Payer payer = payers.computeIfAbsent(key, unused -> new Payer());
        payer.permits++;
        return payer.share;
    }

    private synchronized void leave(Object key) {
        payers.computeIfPresent(key, (same, payer) -> --payer.permits == 0 ? null : payer);
    }

    /** Counts one message, until all who hold it have closed it. */
    final class Permit implements AutoCloseable {
        private final Object key;
        private final Budget.Permit permit;
        private final AtomicInteger holders = new AtomicInteger(1);
        private volatile boolean granted;
        private long bytes; // owned by the thread that asked

        private Permit(@Nullable String payer, long bytes) {
            this.bytes = bytes;
            key = payer == null ? this : payer;
            permit = enter(key).permit();
        }

        boolean isGranted() {
            return granted;
        }

        long bytes() {
            return bytes;
        }

        /** Sets what a granted permit counts, whether that fits or not. */
        void resize(long now) {
            permit.add(now - bytes);
            bytes = now;
        }

        /** Adds a holder. */
        void retain() {
            holders.incrementAndGet();
        }

        @Override
        public void close() {
            if (holders.decrementAndGet() > 0) return;
            permit.withdraw(0);
            leave(key);
        }
    }
}
