package io.binnacle.member.cluster;

import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Membership;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.consensus.Transport;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What {@code --strict-reconfig-check} asks before a change of the membership goes into the log: that enough members
 * have started, and enough have been connected for a while, to keep a quorum afterwards. Facts of one moment, of one
 * member.
 *
 * @param cluster the members
 * @param self this member, which is always connected to itself
 * @param activeSince since when a member has been connected, {@link Transport#INACTIVE} if it is not
 * @param nowNanos the moment, on the same clock
 */
record ReconfigurationCheck(Membership.State cluster, long self, LongUnaryOperator activeSince, long nowNanos) {

    /** For how long a member must have been connected to count. */
    static final long HEALTHY_NANOS = 5_000_000_000L;

    /** Whether a voter or a learner may be added; null if so. */
    @Nullable
    Refusal mayAdd(boolean learner) {
        int voters = cluster.voters();
        int started = started(0);
        boolean secondOfTwo = voters == 1 && started == 1;
        if (!learner && !secondOfTwo && started < quorum(voters + 1)) return Refusal.NOT_ENOUGH_STARTED;
        // The newcomer counts as absent; a member alone may always be joined.
        return voters == 1 || connected() >= quorum(voters + 1) ? null : Refusal.UNHEALTHY;
    }

    /** Whether a member may be removed; null if so. */
    @Nullable
    Refusal mayRemove(long id) {
        Member member = cluster.member(id);
        if (member != null && member.learner()) return null;
        boolean votes = member != null;
        int others = cluster.voters() - (votes ? 1 : 0);
        if (started(id) < quorum(others)) return Refusal.NOT_ENOUGH_STARTED;
        if (id != self && activeSince.applyAsLong(id) == Transport.INACTIVE) return null; // it was no help anyway
        return connected() - 1 < quorum(cluster.voters() - 1) ? Refusal.UNHEALTHY : null;
    }

    /** Whether a learner may get a vote; null if so. It counts as started, since its log was seen to be filled. */
    @Nullable
    Refusal mayPromote() {
        return started(0) + 1 < quorum(cluster.voters() + 1) ? Refusal.NOT_ENOUGH_STARTED : null;
    }

    /** Voters that have published themselves, but for one; 0 leaves nobody out. */
    private int started(long but) {
        int started = 0;
        for (Member member : cluster.members()) {
            if (!member.learner() && member.id() != but && !member.name().isEmpty()) started++;
        }
        return started;
    }

    private int connected() {
        int connected = 0;
        for (Member member : cluster.members()) {
            if (!member.learner() && (member.id() == self || isHealthy(member.id()))) connected++;
        }
        return connected;
    }

    private boolean isHealthy(long id) {
        long since = activeSince.applyAsLong(id);
        return since != Transport.INACTIVE && nowNanos - since > HEALTHY_NANOS;
    }

    private static int quorum(int members) {
        return members / 2 + 1;
    }
}
