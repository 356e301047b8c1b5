package io.binnacle.member.replication.startup;

import io.binnacle.api.raftpb.ConfState;
import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Bytes;
import io.binnacle.io.DataLayout;
import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.member.replication.raftlog.OpenLog;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.wal.WalContents;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log as rewritten by {@code --force-new-cluster}: uncommitted entries are dropped, and committed entries that
 * make this member a voter and remove all others are appended. A sole voter keeps its whole log, so a flag that was
 * left in place loses nothing.
 *
 * @param entries the number of entries in the new log, after its snapshot
 * @param added the appended entries, which are not on disk yet
 * @param commit the new commit index
 */
record ForcedCluster(int entries, List<Entry> added, long commit) {

    private static final Logger LOG = LoggerFactory.getLogger(ForcedCluster.class);
    private static final int CONF_CHANGE = EntryType.CONF_CHANGE.number();

    /**
     * Rewrites the log so that this member is the only one.
     *
     * @param stored the membership in its database
     * @param peerUrls its own, for a log that does not list it yet
     * @throws StartError if this member cannot become a voter
     */
    static ForcedCluster of(OpenLog log, Membership.State stored, long consistentIndex, List<String> peerUrls)
            throws StartError {
        long self = log.memberId();
        WalSnapshot at = log.at();
        WalContents contents = log.wal().contents();
        long commit = Math.max(ChangeCommits.commitOf(contents), consistentIndex);
        List<Entry> kept = new ArrayList<>(contents.entries());
        kept.removeIf(entry -> entry.index() > commit);
        // A sole voter acknowledges what it has stored, and stores the commit index later.
        boolean votesAlone = isSoleVoter(self, members(at.confState(), kept))
                || (isStoredAsSoleVoter(self, stored) && !removes(self, contents.entries()));
        if (votesAlone) kept = contents.entries();
        checkNotRemoved(self, stored, kept);
        int dropped = contents.entries().size() - kept.size();
        if (dropped > 0) {
            LOG.atInfo()
                    .addKeyValue("entry-index", commit)
                    .addKeyValue("number-of-discarded-wal-entries", dropped)
                    .log("discarding uncommitted WAL entries");
        }
        long last = kept.isEmpty() ? at.index() : kept.getLast().index();
        long term = contents.state() == null ? 0 : contents.state().term();
        List<Entry> added = new ArrayList<>();
        for (Bytes change : changes(self, peerUrls, members(at.confState(), kept))) {
            last++;
            added.add(new Entry(CONF_CHANGE, true, term, last, change));
        }
        LOG.atInfo()
                .addKeyValue("cluster-id", Member.hex(log.clusterId()))
                .addKeyValue("local-member-id", Member.hex(self))
                .addKeyValue("commit-index", commit)
                .log("forcing restart member");
        return new ForcedCluster(kept.size() + added.size(), added, Math.max(commit, last));
    }

    private static boolean isSoleVoter(long self, TreeMap<Long, Boolean> members) {
        return members.containsKey(self)
                && members.entrySet().stream().allMatch(member -> member.getValue() == (member.getKey() != self));
    }

    /** The log also holds the additions that were refused when they were applied, and the database does not. */
    private static boolean isStoredAsSoleVoter(long self, Membership.State stored) {
        Member own = stored.member(self);
        return own != null && !own.learner() && stored.voters() == 1;
    }

    /** Whether each member is a learner after all these entries are applied, by id. */
    private static TreeMap<Long, Boolean> members(@Nullable ConfState at, List<Entry> entries) {
        TreeMap<Long, Boolean> members = new TreeMap<>(Long::compareUnsigned);
        if (at != null) {
            at.voters().forEach(id -> members.put(id, false));
            at.learners().forEach(id -> members.put(id, true));
        }
        for (ConfChange change : ChangeCommits.changesIn(entries)) {
            switch (change.type()) {
                case ADD_NODE -> members.put(change.nodeId(), false);
                case ADD_LEARNER_NODE -> members.put(change.nodeId(), true);
                case REMOVE_NODE -> members.remove(change.nodeId());
                case UPDATE_NODE -> {} // the id is unchanged
            }
        }
        return members;
    }

    private static boolean removes(long id, List<Entry> entries) {
        return ChangeCommits.changesIn(entries).stream()
                .anyMatch(change -> change.type() == ConfChangeType.REMOVE_NODE && change.nodeId() == id);
    }

    /** A removed id cannot be added again, so removing the others would leave no voter. */
    private static void checkNotRemoved(long self, Membership.State stored, List<Entry> entries) throws StartError {
        if (!stored.removed().contains(self) && !removes(self, entries)) return;
        throw new StartError("--force-new-cluster: member " + Member.hex(self) + " was removed from its cluster and"
                + " cannot found another; nothing was changed. To make a cluster of its data, run 'etcdutl snapshot"
                + " restore --skip-hash-check --data-dir NEW_DIRECTORY' on its " + DataLayout.DATABASE);
    }

    /** The survivor becomes a voter first: a cluster cannot lose its last one. */
    private static List<Bytes> changes(long self, List<String> peerUrls, TreeMap<Long, Boolean> members) {
        List<Bytes> changes = new ArrayList<>();
        Boolean learner = members.get(self);
        if (learner == null || learner) {
            Bytes context = learner == null
                    ? new Member(self, peerUrls, false, "", List.of()).toJson()
                    : Member.promotion(self);
            changes.add(new ConfChange(0, false, ConfChangeType.ADD_NODE, self, context).encode());
        }
        for (long id : members.keySet()) {
            if (id != self) changes.add(new ConfChange(0, false, ConfChangeType.REMOVE_NODE, id, null).encode());
        }
        return changes;
    }
}
