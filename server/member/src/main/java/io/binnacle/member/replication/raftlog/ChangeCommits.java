package io.binnacle.member.replication.raftlog;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.Message;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.wal.WalContents;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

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

    /**
     * The commit index that a log proves, or that its hard state names if that is higher. A power cut can keep entries
     * and lose the hard state behind them. A member that then counted the voters of two changes ago could be elected by
     * a minority. But a leader appends a change only once the one before is committed.
     *
     * <p>A leader's change has a request id. Those that found, restore or force a cluster have none, and prove nothing:
     * they are written together, so only some of them may have reached the disk.
     */
    public static long commitOf(WalContents log) {
        long commit = log.state() == null ? 0 : log.state().commit();
        long before = 0;
        for (Entry entry : log.entries()) {
            if (entry.type() != EntryType.CONF_CHANGE.number()) continue;
            if (before > commit && isProposed(entry)) commit = before;
            before = entry.index();
        }
        return commit;
    }

    private static boolean isProposed(Entry entry) {
        ConfChange change = changeIn(entry);
        return change != null && change.id() != 0;
    }

    /** The membership changes among these entries, committed or not. */
    public static List<ConfChange> changesIn(List<Entry> entries) {
        return entries.stream()
                .map(ChangeCommits::changeIn)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The membership change that an entry holds, or null if it holds none. */
    public static @Nullable ConfChange changeIn(Entry entry) {
        if (entry.type() != EntryType.CONF_CHANGE.number()) return null;
        return MembershipChange.of(EntryType.CONF_CHANGE, entry.data()) instanceof ConfChange change ? change : null;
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
