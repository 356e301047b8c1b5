package io.binnacle.member.replication.world;

import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccStore;
import java.util.List;

/** What a member reports to its owner. Called on an agent's thread, and must not block. */
@FunctionalInterface
public interface MemberListener {

    /** Ignores everything. */
    MemberListener NONE = () -> {};

    /** Called once, when the member has been removed from its cluster and should stop. */
    void removed();

    /** Called once per batch of entries, when its changes become readable. */
    default void changed(List<EventBatch> batches) {}

    /** Called before a compaction of this store takes effect. */
    default void compacting(MvccStore store) {}

    /** Called when a newer state becomes readable without events for the changes that led to it. */
    default void replaced() {}

    /** Called when clients should go to another member, for the disk or the database, and when they may return. */
    default void sheds(boolean now) {}

    /** Called before each turn that other agents get within a large entry. The simulator lets time pass here. */
    default void withinEntry() {}
}
