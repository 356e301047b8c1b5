package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.transport.Transport;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** On shutdown, transfers leadership to the voter that has been connected longest. */
public final class LeadershipHandover {

    private static final Logger LOG = LoggerFactory.getLogger(LeadershipHandover.class);

    private final LocalMember member;

    /** Acts for the given member. */
    public LeadershipHandover(LocalMember member) {
        this.member = member;
    }

    /**
     * Transfers leadership if this member leads other voters, waiting up to the request timeout. Runs on the thread
     * that stops the member.
     */
    public void run() {
        if (member.membership().member(member.id()) == null) return; // removed, or never joined
        Leadership now = member.consensus().leadership();
        long leader = now.leader();
        if (!now.local()) {
            log("skipped leadership transfer; local server is not leader", leader);
            return;
        }
        if (member.membership().voters() < 2) {
            log("skipped leadership transfer for single voting member cluster", leader);
            return;
        }
        Member heir = successor(member);
        if (heir == null) {
            logFailure(Refusal.UNHEALTHY);
            return;
        }
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("current-leader-member-id", Member.hex(leader))
                .addKeyValue("transferee-member-id", Member.hex(heir.id()))
                .log("leadership transfer starting");
        long began = member.clock().nanoTime();
        member.raft().transferLeadership(heir.id(), now.term());
        if (!awaitLeader(heir.id())) {
            logFailure(Refusal.TIMEOUT_LEADER_TRANSFER);
            return;
        }
        LOG.atInfo()
                .addKeyValue("local-member-id", Member.hex(member.id()))
                .addKeyValue("old-leader-member-id", Member.hex(leader))
                .addKeyValue("new-leader-member-id", Member.hex(heir.id()))
                .addKeyValue(
                        "took", TimeUnit.NANOSECONDS.toMillis(member.clock().nanoTime() - began) + "ms")
                .log("leadership transfer finished");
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

    /** The sound voter that has been connected longest; null if there is none. */
    static @Nullable Member successor(LocalMember member) {
        Member longest = null;
        long since = Transport.INACTIVE;
        for (Member each : member.membership().members()) {
            if (each.learner()
                    || each.id() == member.id()
                    || member.alarms().active().blames(each.id())) {
                continue;
            }
            long theirs = member.raft().activeSince(each.id());
            if (theirs == Transport.INACTIVE || (longest != null && theirs - since >= 0)) continue;
            longest = each;
            since = theirs;
        }
        return longest;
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
