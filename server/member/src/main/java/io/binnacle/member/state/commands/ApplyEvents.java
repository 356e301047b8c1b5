package io.binnacle.member.state.commands;

import io.binnacle.api.kv.Txn;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccStore;

/** Notifications from the applier to the rest of the member. Called by the apply agent in log order; must not block. */
public interface ApplyEvents {

    /** An entry holds this transaction, which may still be refused. */
    default void decoded(Txn txn) {}

    /** A transaction changed keys. The changes must not be visible to readers until the batch's view is published. */
    default void changed(EventBatch batch) {}

    /** The store is about to be compacted. */
    default void compacting(MvccStore store) {}

    /** A write was applied while the database is over its quota, and no alarm has been raised yet. */
    default void quotaExceeded() {}

    /** The cluster version was lowered: a snapshot on disk is needed before the members change. */
    default void snapshotNeeded() {}

    default void clusterVersionChanged(SemVer version) {}
}
