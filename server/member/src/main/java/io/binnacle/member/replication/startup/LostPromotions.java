package io.binnacle.member.replication.startup;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.backend.Backend;
import io.binnacle.member.replication.raftlog.ChangeCommits;
import io.binnacle.member.state.commands.ConfChanges;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs promotions that are in the log but not in the database, where etcd 3.5 releases did not always store them. A
 * member that mistook such a voter for a learner would compute a different quorum from its peers. Voters are never
 * demoted, only removed, so any member that was once a voter still is.
 */
final class LostPromotions {

    private static final Logger LOG = LoggerFactory.getLogger(LostPromotions.class);

    private LostPromotions() {}

    /**
     * Promotes learners that are voters according to the log's snapshot or an entry the database covers. Call before
     * the agents run.
     */
    static void makeGood(Membership membership, Backend backend, WalSnapshot at, List<Entry> entries) {
        List<Member> learners =
                membership.state().members().stream().filter(Member::learner).toList();
        if (learners.isEmpty()) return;
        Set<Long> voters = new HashSet<>(
                at.confState() == null ? List.of() : at.confState().voters());
        for (Entry entry : entries) {
            if (entry.index() > backend.consistentIndex()) break;
            ConfChange change = ChangeCommits.changeIn(entry);
            if (change != null
                    && change.type() == ConfChangeType.ADD_NODE
                    && ConfChanges.isPromotion(entry.index(), change)) {
                voters.add(change.nodeId());
            }
        }
        for (Member learner : learners) {
            if (!voters.contains(learner.id())) continue;
            LOG.atWarn()
                    .addKeyValue("member-id", Member.hex(learner.id()))
                    .addKeyValue("snapshot-index", at.index())
                    .log("a member is a learner in the database but a voter in the log; treating it as a voter");
            membership.promote(learner.id());
            backend.maintained();
        }
    }
}
