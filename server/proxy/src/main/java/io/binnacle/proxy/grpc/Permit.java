package io.binnacle.proxy.grpc;

import io.binnacle.rpc.flow.Budget;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Counts one message against a member's budget, until all who hold it have closed it. Thread-safe. */
final class Permit implements AutoCloseable {

    private final Budget.Permit permit;
    private final AtomicInteger holders = new AtomicInteger(1);
    private volatile boolean granted;
    private long bytes; // owned by the thread that asked

    /** Asks for the bytes, and unparks this thread if they come later. Without a payer it has a share to itself. */
    Permit(Budget budget, @Nullable String payer, long bytes) {
        this.bytes = bytes;
        this.permit = budget.permit(payer == null ? new Object() : payer);
        Thread waiter = Thread.currentThread();
        Runnable wake = () -> {
            granted = true;
            LockSupport.unpark(waiter);
        };
        if (permit.acquire(bytes, wake)) granted = true;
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
        if (holders.decrementAndGet() == 0) permit.close();
    }
}
