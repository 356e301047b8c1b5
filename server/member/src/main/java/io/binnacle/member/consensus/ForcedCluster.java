package io.binnacle.member.consensus;

import io.binnacle.api.raftpb.ConfState;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.HardState;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Member;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.confchange.MembershipChange;
import io.binnacle.wal.WalContents;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log as rewritten by {@code --force-new-cluster}: uncommitted entries are dropped, and committed entries that
 * remove all other members are appended.
 *
 * @param entries the complete new log
 * @param added the appended entries, which are not on disk yet
 * @param commit the new commit index
 */
record ForcedCluster(List<Entry> entries, List<Entry> added, long commit) {

    private static final Logger LOG = LoggerFactory.getLogger(ForcedCluster.class);
    private static final int CONF_CHANGE = EntryType.CONF_CHANGE.number();
    private static final List<String> OWN_URLS = List.of("http://localhost:2380");

    /**
     * Rewrites the log so that this member is the only one; {@code consistentIndex} is its database's consistent index.
     */
    static ForcedCluster of(long self, long clusterId, WalSnapshot at, WalContents contents, long consistentIndex) {
        HardState state = contents.state() == null ? new HardState(0, 0, 0) : contents.state();
        long commit = Math.max(state.commit(), consistentIndex);
        List<Entry> kept = new ArrayList<>();
        for (Entry entry : contents.entries()) {
            if (entry.index() <= commit) kept.add(entry);
        }
        int dropped = contents.entries().size() - kept.size();
        if (dropped > 0) {
            LOG.atInfo()
                    .addKeyValue("entry-index", commit)
                    .addKeyValue("number-of-discarded-wal-entries", dropped)
                    .log("discarding uncommitted WAL entries");
        }
        long last = kept.isEmpty() ? at.index() : kept.getLast().index();
        List<Entry> added = new ArrayList<>();
        for (Bytes change : changes(self, members(at.confState(), kept))) {
            last++;
            added.add(new Entry(CONF_CHANGE, true, state.term(), last, change));
        }
        kept.addAll(added);
        LOG.atInfo()
                .addKeyValue("cluster-id", Member.hex(clusterId))
                .addKeyValue("local-member-id", Member.hex(self))
                .addKeyValue("commit-index", commit)
                .log("forcing restart member");
        return new ForcedCluster(kept, added, Math.max(commit, last));
    }

    /** The member ids after all these entries are applied. */
    private static TreeSet<Long> members(@Nullable ConfState at, List<Entry> entries) {
        TreeSet<Long> members = new TreeSet<>(Long::compareUnsigned);
        if (at != null) {
            members.addAll(at.voters());
            members.addAll(at.learners());
        }
        for (Entry entry : entries) {
            if (entry.type() != CONF_CHANGE) continue;
            if (!(MembershipChange.of(EntryType.CONF_CHANGE, entry.data()) instanceof ConfChange change)) continue;
            switch (change.type()) {
                case ADD_NODE, ADD_LEARNER_NODE -> members.add(change.nodeId());
                case REMOVE_NODE -> members.remove(change.nodeId());
                case UPDATE_NODE -> {} // the id is unchanged
            }
        }
        return members;
    }

    private static List<Bytes> changes(long self, TreeSet<Long> members) {
        List<Bytes> changes = new ArrayList<>();
        if (!members.contains(self)) {
            Bytes context = new Member(self, OWN_URLS, false, "", List.of()).toJson();
            changes.add(new ConfChange(0, false, ConfChangeType.ADD_NODE, self, context).encode());
        }
        for (long id : members) {
            if (id != self) changes.add(new ConfChange(0, false, ConfChangeType.REMOVE_NODE, id, null).encode());
        }
        return changes;
    }
}
