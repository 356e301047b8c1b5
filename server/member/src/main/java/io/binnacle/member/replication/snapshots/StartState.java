package io.binnacle.member.replication.snapshots;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.raft.ConfState;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.confchange.MalformedChange;
import io.binnacle.wal.MembershipDocument;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Derives the Raft configuration from the members stored in the database, as etcd 3.7 does. */
public final class StartState {

    private StartState() {}

    /** The voters and learners among these members. */
    public static ConfState confStateOf(Membership.State members) {
        List<Long> voters = new ArrayList<>();
        List<Long> learners = new ArrayList<>();
        for (Member member : members.members()) (member.learner() ? learners : voters).add(member.id());
        return ConfState.of(voters, learners);
    }

    /** The changes that lead from a configuration to these members. Removals come last, so a voter is always left. */
    public static List<ConfChange> changes(ConfState from, Membership.State members) {
        List<ConfChange> changes = new ArrayList<>();
        for (Member member : members.members()) {
            // A voter is never demoted, though a database of etcd 3.5 may lack its promotion.
            if (from.voters().contains(member.id())) continue;
            if (member.learner() && from.learners().contains(member.id())) continue;
            ConfChangeType type = member.learner() ? ConfChangeType.ADD_LEARNER_NODE : ConfChangeType.ADD_NODE;
            changes.add(new ConfChange(0, false, type, member.id(), null));
        }
        for (List<Long> ids : List.of(from.voters(), from.learners())) {
            for (long id : ids) {
                if (members.member(id) == null)
                    changes.add(new ConfChange(0, false, ConfChangeType.REMOVE_NODE, id, null));
            }
        }
        return changes;
    }

    /**
     * The members added by these entries, committed or not. Provides peers for a member that joined but stopped before
     * applying anything.
     */
    public static List<Member> named(List<Entry> entries) {
        List<Member> named = new ArrayList<>();
        for (Entry entry : entries) {
            Member member = addedBy(entry);
            if (member != null && !member.peerUrls().isEmpty()) named.add(member); // a promotion has no URLs
        }
        return named;
    }

    /** Returns null if the entry describes no member. Corruption is detected only if and when the entry is applied. */
    private static @Nullable Member addedBy(Entry entry) {
        try {
            ConfChange change = ChangeCommits.changeIn(entry);
            if (change == null) return null;
            boolean adds = change.type() == ConfChangeType.ADD_NODE || change.type() == ConfChangeType.ADD_LEARNER_NODE;
            return adds && change.context() != null ? Member.fromJson(change.context()) : null;
        } catch (IOException | MalformedChange invalid) {
            return null;
        }
    }

    /** The snapshot file contents that an etcd 3.6 member expects. */
    public static Bytes document(Membership.State cluster) {
        List<MembershipDocument.Member> members = new ArrayList<>();
        for (Member member : cluster.members()) {
            members.add(new MembershipDocument.Member(
                    member.id(), member.name(), member.peerUrls(), member.clientUrls(), member.learner()));
        }
        SemVer version = cluster.clusterVersion();
        List<Long> removed = new ArrayList<>(cluster.removed());
        removed.sort(Long::compareUnsigned);
        return MembershipDocument.of(members, removed, version == null ? null : version.toString());
    }
}
