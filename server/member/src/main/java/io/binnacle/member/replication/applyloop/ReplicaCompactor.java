package io.binnacle.member.replication.applyloop;

import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.mvcc.MvccStore;

/** Runs the compactor of the currently published store, switching to the new store after a snapshot is installed. */
public final class ReplicaCompactor implements Agent {

    private final ApplyLoop apply;
    private final Clock clock;
    private final Waker applyWaker;
    private MvccStore store;
    private Agent compactor;

    /** Scans whichever store the loop has published. */
    public ReplicaCompactor(ApplyLoop apply, Clock clock, Waker applyWaker) {
        this.apply = apply;
        this.clock = clock;
        this.applyWaker = applyWaker;
        this.store = apply.published().replica().store();
        this.compactor = store.compactor(clock, applyWaker);
    }

    @Override
    public String name() {
        return "compactor";
    }

    @Override
    public int doWork() throws Exception {
        MvccStore newest = apply.published().replica().store();
        if (newest != store) {
            store = newest;
            compactor = store.compactor(clock, applyWaker);
        }
        return compactor.doWork();
    }

    @Override
    public long nextDeadlineNanos() {
        return compactor.nextDeadlineNanos();
    }
}
