package io.binnacle.member.replication.consensus;

import io.binnacle.base.text.GoDuration;
import io.binnacle.io.Clock;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.Autopilot;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Role;
import io.binnacle.raft.core.RaftNode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Transfers leadership away from a slow disk. One entry at a time, the leader's own sync races the acknowledgements of
 * a quorum that leaves it out. That needs no message of its own, so the others may be etcd members; and if most disks
 * are slow, nobody wins. Part of the consensus agent.
 */
final class SlowLeader {

    private static final Logger LOG = LoggerFactory.getLogger(SlowLeader.class);

    /** A race is lost if the leader takes this many times as long as the others, and at least the minimum. */
    private static final int FACTOR = 5;

    private static final long LOST_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(20);

    /** The leader must have lost this many races, for some election timeouts. A race that it wins cancels two. */
    private static final int LOSSES_MIN = 5;

    private static final int LOSSES_MAX = 20;
    private static final int LOSING_ELECTIONS = 3;

    /** One race that stays open for this many election timeouts is enough. */
    private static final int STALLED_ELECTIONS = 2;

    /**
     * A member that leads again this soon after a transfer keeps leading, unless its disk stalls. The rest doubles each
     * time, because an etcd leader gives every lease its full time again, and leases must still expire.
     */
    private static final long REST_NANOS_MIN = TimeUnit.MINUTES.toNanos(1);

    private static final long REST_NANOS_MAX = TimeUnit.DAYS.toNanos(1);

    private final RaftNode raft;
    private final Clock clock;
    private final MemberCounts counts;
    private final Autopilot autopilot;
    private final Supplier<Published> state;
    private final long electionNanos;

    private long term;
    private int losses;
    private long losingSinceNanos;
    private long restNanos = REST_NANOS_MIN;
    private long restUntilNanos;

    /** The entry of the race that is open; 0 for none. */
    private long index;

    private long beganNanos;
    private List<Long> voters = List.of();
    private long fastest;
    /** How long the quorum of others took; negative until it has the entry. */
    private long othersNanos;

    SlowLeader(ConsensusContext context, Autopilot autopilot) {
        this.state = context.apply()::published;
        this.raft = context.raft();
        this.clock = context.world().clock();
        this.counts = context.ends().counts();
        this.autopilot = autopilot;
        this.electionNanos = context.setup().timing().electionNanos();
        this.restUntilNanos = clock.nanoTime();
    }

    /**
     * Judges the open race. While a snapshot is sent, only a stall counts: that slows any leader's disk, and the next
     * leader would have to send it again.
     */
    void poll(boolean sendsSnapshot) {
        if (sendsSnapshot) losses = 0;
        if (raft.role() != Role.LEADER || raft.term() != term) {
            term = raft.term();
            forget();
        } else if (index != 0) {
            judge(clock.nanoTime());
        }
    }

    /** Opens a race for an entry that goes to the disk and to the others now, unless one is open. */
    void appended(long entry) {
        if (index != 0 || raft.role() != Role.LEADER) return;
        index = entry;
        beganNanos = clock.nanoTime();
        voters = raft.confState().voters();
        fastest = NodeId.NONE;
        othersNanos = -1;
    }

    void forget() {
        index = 0;
        losses = 0;
    }

    private void judge(long now) {
        long ownNanos = now - beganNanos;
        if (othersNanos < 0 && othersHaveIt()) othersNanos = ownNanos;
        boolean lost = othersNanos >= 0 && ownNanos > Math.max(LOST_NANOS_MIN, FACTOR * othersNanos);
        if (raft.match(raft.id()) < index) {
            if (lost && ownNanos >= STALLED_ELECTIONS * electionNanos) transfer(Action.HAND_OVER, ownNanos, now);
            return;
        }
        if (losses == 0) losingSinceNanos = beganNanos;
        losses = Math.clamp(losses + (lost ? 1 : -2), 0, LOSSES_MAX);
        index = 0;
        boolean lasting = losses >= LOSSES_MIN && now - losingSinceNanos >= LOSING_ELECTIONS * electionNanos;
        if (lost && lasting && now - restUntilNanos >= 0) transfer(Action.HAND_OVER_SLOW, ownNanos, now);
    }

    private boolean othersHaveIt() {
        int have = 0;
        for (long voter : voters) {
            if (voter == raft.id() || raft.match(voter) < index) continue;
            if (fastest == NodeId.NONE) fastest = voter;
            have++;
        }
        return have > voters.size() / 2;
    }

    private void transfer(Action action, long ownNanos, long now) {
        forget();
        if (raft.handsOver() || !autopilot.mayTake(action)) return;
        String reason =
                "its disk took " + GoDuration.format(ownNanos) + ", the others' " + GoDuration.format(othersNanos);
        if (!autopilot.take(action, reason)) return;
        LOG.atWarn()
                .addKeyValue("local-member-id", Member.hex(raft.id()))
                .addKeyValue("transferee-member-id", Member.hex(fastest))
                .addKeyValue("local-took", GoDuration.format(ownNanos))
                .addKeyValue("others-took", GoDuration.format(othersNanos))
                .log("transferring leadership, because this member's disk is much slower than the others'");
        counts.slowDiskTransfers.increment();
        restUntilNanos = now + restNanos;
        restNanos = Math.min(2 * restNanos, REST_NANOS_MAX);
        state.get().leases().expectHandover(term);
        raft.transferLeader(fastest);
    }
}
