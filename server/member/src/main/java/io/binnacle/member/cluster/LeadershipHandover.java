package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.raft.NodeId;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On shutdown, transfers leadership to the voter with the longest log. */
public final class LeadershipHandover {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);

    private final LocalMember member;

    public LeadershipHandover(LocalMember member) {
        this.member = member;
    }

    /**
     * Transfers leadership if this member leads other voters, waiting up to the request timeout. Runs on the thread
     * that stops the member.
     */
    public void run() {
        if (member.membership().member(member.id()) == null) return; // removed, or never joined
        Leadership now = member.raft().leadership();
        long leader = now.leader();
        if (!now.local()) {
            log("skipped leadership transfer; local server is not leader", leader);
            return;
        }
        if (member.membership().voters() < 2) {
            log("skipped leadership transfer for single voting member cluster", leader);
            return;
        }
        CompletableFuture<Long> chosen = new CompletableFuture<>();
        successor(member, chosen::complete);
        long heir = chosen.completeOnTimeout(
                        NodeId.NONE, member.setup().timing().requestTimeoutNanos(), TimeUnit.NANOSECONDS)
                .join();
        if (heir == NodeId.NONE) {
            logFailure(Refusal.UNHEALTHY);
            return;
        }
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("current-leader-member-id", Member.hex(leader))
                .addKeyValue("transferee-member-id", Member.hex(heir))
                .log("leadership transfer starting");
        long began = member.clock().nanoTime();
        member.raft().transferLeadership(heir, now.term());
        if (!awaitLeader(heir)) {
            logFailure(Refusal.TIMEOUT_LEADER_TRANSFER);
            return;
        }
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("old-leader-member-id", Member.hex(leader))
                .addKeyValue("new-leader-member-id", Member.hex(heir))
                .addKeyValue(
                        "took", TimeUnit.NANOSECONDS.toMillis(member.clock().nanoTime() - began) + "ms")
                .log("leadership transfer finished");
        forwardLateProposals();
    }

    /**
     * Followers sent their writes here until they heard of the election. No log has taken those, so the core forwards
     * them to the new leader. Unless a follower stalls, they arrive within a heartbeat interval. A read that follows
     * them confirms that they have left.
     */
    private void forwardLateProposals() {
        MemberSetup.Timing timing = member.setup().timing();
        CompletableFuture<Boolean> forwarded = new CompletableFuture<>();
        CompletableFuture.delayedExecutor(timing.tickNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                .execute(() ->
                        member.raft().readBarrier(() -> forwarded.complete(true), why -> forwarded.complete(false)));
        forwarded
                .completeOnTimeout(false, timing.electionNanos(), TimeUnit.NANOSECONDS)
                .join();
    }

    private void log(String what, long leader) {
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("current-leader-member-id", Member.hex(leader))
                .log(what);
    }

    private void logFailure(Refusal why) {
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("error", why.text())
                .log("leadership transfer failed");
    }

    /** Reports the best voter that no alarm blames, or {@link NodeId#NONE}. Calls back on any thread. */
    static void successor(LocalMember member, LongConsumer then) {
        member.raft().heir(voter -> !member.published().alarms().blames(voter), then);
    }

    private boolean awaitLeader(long id) {
        try {
            return member.raft().awaitLeader(id, member.setup().timing().requestTimeoutNanos());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
