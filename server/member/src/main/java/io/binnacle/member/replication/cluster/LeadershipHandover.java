package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On shutdown, transfers leadership to the voter with the longest log that no alarm blames. */
public final class LeadershipHandover {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);

    private LeadershipHandover() {}

    /** Completes when the member may stop. One that has only just stopped leading waits for late proposals too. */
    public static CompletableFuture<Void> begin(LocalMember member) {
        if (member.membership().member(member.id()) == null) { // removed, or never joined
            return CompletableFuture.completedFuture(null);
        }
        Leadership now = member.raft().leadership();
        if (!now.local()) {
            log(member, "skipped leadership transfer; local server is not leader", now.leader());
        } else if (member.membership().voters() < 2) {
            log(member, "skipped leadership transfer for single voting member cluster", now.leader());
            return CompletableFuture.completedFuture(null);
        }
        return member.raft().depart(unblamed(member));
    }

    private static void log(LocalMember member, String what, long leader) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("current-leader-member-id", Member.hex(leader))
                .log(what);
    }

    /** Reports the best eligible voter that no alarm blames, or {@link NodeId#NONE}. Calls back on any thread. */
    static void successor(LocalMember member, LongPredicate eligible, LongConsumer then) {
        member.raft().heir(eligible.and(unblamed(member)), then);
    }

    private static LongPredicate unblamed(LocalMember member) {
        return voter -> !member.published().alarms().blames(voter);
    }
}
