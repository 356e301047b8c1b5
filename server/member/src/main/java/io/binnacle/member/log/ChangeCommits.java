package io.binnacle.member.log;

import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;

/**
 * Recognizes the commit indexes that must be durable before anyone acts on them. A lost commit index is normally
 * learned again from a quorum. After a membership change the old quorum may be gone: of two members, the one that stays
 * would wait for the removed one for ever. Part of the consensus agent.
 */
public final class ChangeCommits {
    private long committed;
    /** No later entry changes the membership. */
    private long lastChange;

    /** Any entry that the log already has may be a change. */
    public ChangeCommits(long committed, long lastIndex) {
        this.committed = committed;
        this.lastChange = lastIndex;
    }

    /** Takes the next batch for the log, and returns whether it may commit a change. */
    public boolean next(Message batch) {
        EntrySlice entries = batch.entries();
        for (int at = 0; at < entries.size(); at++) {
            if (entries.get(at).type() != EntryType.NORMAL) {
                lastChange = entries.get(at).index();
            }
        }
        if (batch.commit() <= committed) return false;
        boolean pending = committed < lastChange;
        committed = batch.commit();
        return pending;
    }
}
