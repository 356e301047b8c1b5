package io.binnacle.member.replication.ports;

import io.binnacle.io.Waker;
import io.binnacle.member.replication.applyloop.AppliedWait;
import io.binnacle.member.state.commands.EntryObserver;
import io.binnacle.member.state.slowrequests.SlowRequests;

/** Lets other threads wait for the apply loop or run tasks on it. Thread-safe unless noted otherwise. */
public record ApplyAccess(MemberParts parts, Waker waker, long timeoutNanos) {

    /**
     * Runs a task on the apply agent and publishes its changes. Returns false, without running the task, if the queue
     * is full.
     */
    public boolean onApply(Runnable task) {
        if (!parts.apply().execute(task)) return false;
        waker.wake();
        return true;
    }

    /** Whether a local snapshot has yet to be written to the log. Call only from a task run by {@link #onApply}. */
    public boolean snapshotPending() {
        return parts.apply().snapshotPending();
    }

    /** Whether every entry this member knows to be committed is applied and readable. */
    public boolean isCaughtUp() {
        return parts.apply().published().appliedIndex() >= parts.consensus().committed();
    }

    /**
     * Runs a task on the apply agent once every entry committed so far is applied and published, unless the request
     * timeout expires first. Returns false, without running the task, if the queue is full.
     */
    public boolean whenCaughtUp(Runnable then) {
        long deadline = parts.clock().nanoTime() + timeoutNanos;
        if (!parts.apply().whenApplied(new AppliedWait(parts.consensus().committed(), deadline, then, late -> {})))
            return false;
        waker.wake();
        return true;
    }

    /** The last entry that is both applied and in the log on disk. Peers may hold the member to no more than this. */
    public long durableIndex() {
        return Math.min(
                parts.apply().published().appliedIndex(), parts.logWriter().durableIndex());
    }

    /** Sets whether the log must keep its entries for a database that is being fetched. A stand-in's always does. */
    public void holdSnapshots(boolean now) {
        parts.snapshots().hold(now || parts.health().standsIn());
    }

    public SlowRequests slow() {
        return parts.slow();
    }

    /** Adds an observer of the entries. Call before the agents run. */
    public void observe(EntryObserver observer) {
        parts.apply().observe(observer);
    }
}
