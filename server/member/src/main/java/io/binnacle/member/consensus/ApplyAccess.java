package io.binnacle.member.consensus;

import io.binnacle.io.Clock;
import io.binnacle.io.Waker;

/** Lets other threads wait for the apply loop or run tasks on it. Thread-safe unless noted otherwise. */
public final class ApplyAccess {

    private final ApplyLoop apply;
    private final Consensus consensus;
    private final Clock clock;
    private final Waker waker;
    private final long timeoutNanos;

    ApplyAccess(ApplyLoop apply, Consensus consensus, Clock clock, Waker waker, long timeoutNanos) {
        this.apply = apply;
        this.consensus = consensus;
        this.clock = clock;
        this.waker = waker;
        this.timeoutNanos = timeoutNanos;
    }

    /**
     * Runs a task on the apply agent and publishes its changes. Returns false, without running the task, if the queue
     * is full.
     */
    public boolean onApply(Runnable task) {
        if (!apply.execute(task)) return false;
        waker.wake();
        return true;
    }

    /** Whether a local snapshot has yet to be written to the log. Call only from a task run by {@link #onApply}. */
    public boolean snapshotPending() {
        return apply.snapshotPending();
    }

    /** Whether every entry this member knows to be committed is applied and readable. */
    public boolean isCaughtUp() {
        return apply.published().appliedIndex() >= consensus.committed();
    }

    /**
     * Runs a task on the apply agent once every entry committed so far is applied and published, unless the request
     * timeout expires first. Returns false, without running the task, if the queue is full.
     */
    public boolean whenCaughtUp(Runnable then) {
        long deadline = clock.nanoTime() + timeoutNanos;
        if (!apply.whenApplied(new AppliedWait(consensus.committed(), deadline, then, late -> {}))) return false;
        waker.wake();
        return true;
    }
}
