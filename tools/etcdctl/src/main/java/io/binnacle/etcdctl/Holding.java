package io.binnacle.etcdctl;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;

/** Tracks the events that end the hold on a lock or leadership: a signal, or the loss of the lease. */
final class Holding {
    private final CompletableFuture<Void> signal = new CompletableFuture<>();
    private final Thread owner = Thread.currentThread();
    private volatile boolean waiting = true;
    private final CountDownLatch programs;

    private Holding(int programs) {
        this.programs = new CountDownLatch(programs);
    }

    /**
     * Installs a signal handler that ends the wait for the claim, or the hold on it.
     *
     * @param programs the number of programs that run under the claim; the handler waits for them indefinitely, since
     *     the claim is held on their behalf
     */
    static Holding begin(int programs) {
        Holding holding = new Holding(programs);
        Interrupts.onSignal(() -> {
            holding.signal.complete(null);
            if (holding.waiting) holding.owner.interrupt();
            holding.awaitPrograms();
        });
        return holding;
    }

    /** Marks the claim as held, so that a signal no longer interrupts the owning thread. */
    void held() {
        waiting = false;
    }

    /** Records that a program has exited or will not be started. */
    void programEnded() {
        programs.countDown();
    }

    private void awaitPrograms() {
        try {
            programs.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted during shutdown", e);
        }
    }

    boolean signalled() {
        return signal.isDone();
    }

    /** Waits for a signal or the loss of the lease; returns true for a signal. */
    boolean awaitEnd(LeaseSession session) throws InterruptedException {
        try {
            CompletableFuture.anyOf(signal, session.expired()).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("a future failed unexpectedly", e);
        }
        return signal.isDone();
    }
}
