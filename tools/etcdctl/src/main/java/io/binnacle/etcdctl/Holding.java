package io.binnacle.etcdctl;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;

/** What ends the holding of a lock or of leadership: a signal, or the end of the lease. */
final class Holding {
    private final CompletableFuture<Void> signal = new CompletableFuture<>();
    private final Thread owner = Thread.currentThread();
    private volatile boolean waiting = true;
    private final CountDownLatch programs;

    private Holding(int programs) {
        this.programs = new CountDownLatch(programs);
    }

    /**
     * From here on a signal ends the wait for the claim, or the holding of it.
     *
     * @param programs how many programs run while the claim is held: a signal waits for them however long they take,
     *     since the claim is theirs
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

    /** Says that the claim is held: a signal interrupts nobody any more. */
    void held() {
        waiting = false;
    }

    /** Says that a program has ended, or will not begin. */
    void programEnded() {
        programs.countDown();
    }

    private void awaitPrograms() {
        try {
            programs.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException("nobody interrupts the end of the process", e);
        }
    }

    boolean signalled() {
        return signal.isDone();
    }

    /** Waits for a signal or the end of the lease; says whether it was a signal. */
    boolean awaitEnd(LeaseSession session) throws InterruptedException {
        try {
            CompletableFuture.anyOf(signal, session.expired()).get();
        } catch (ExecutionException e) {
            throw new IllegalStateException("neither future fails", e);
        }
        return signal.isDone();
    }
}
