package io.binnacle.member.state.commands;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.api.kv.Txn;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.WriteObserver;
import org.jspecify.annotations.Nullable;

/** Sees each entry that is applied, on the apply agent. It must not block, throw or change any state. */
public interface EntryObserver extends WriteObserver {
    /** An entry is about to be applied. The calls up to the next one belong to it. */
    default void begins(long index) {}

    /** It holds this transaction, which may still be refused. */
    default void decoded(Txn txn) {}

    /** It has changed these keys. */
    default void changed(EventBatch batch) {}

    /** Its request has ended. {@code caller} is null unless someone waits for it on this member. */
    default void applied(RaftRequest request, Outcome outcome, @Nullable Completion caller) {}

    /** Its change of membership has ended. */
    default void applied(ConfChanges.Applied change) {}
}
