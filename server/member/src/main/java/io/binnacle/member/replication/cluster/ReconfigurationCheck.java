package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.transport.Transport;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Refusal;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The checks that {@code --strict-reconfig-check} runs on a membership change: enough members must have
 * started, and enough must have been connected for a while, to keep a quorum afterwards. Reflects one member's view at
 * one point in time.
 *
 * @param cluster the members
 * @param self this member, which always counts as connected
 * @param activeSince the time since which a member has been connected, or {@link Transport#INACTIVE} if it is not
 * @param healthySinceNanos a member counts as connected if it has been since this time, on the same clock
 */
record ReconfigurationCheck(
        Membership.State cluster, long self, LongUnaryOperator activeSince, long healthySinceNanos) {

    /** Returns why a voter or learner cannot be added, or null if it can. */
    @Nullable
    Refusal mayAdd(boolean learner) {
        int voters = cluster.voters();
        int started = started(0);
        boolean secondOfTwo = voters == 1 && started == 1;
        if (!learner && !secondOfTwo && started < quorum(voters + 1)) return Refusal.NOT_ENOUGH_STARTED;
        // The new member counts as disconnected. A single-voter cluster may always grow.
        return voters == 1 || connected() >= quorum(voters + 1) ? null : Refusal.UNHEALTHY;
    }

    /** Returns why a member cannot be removed, or null if it can. */
    @Nullable
    Refusal mayRemove(long id) {
        Member member = cluster.member(id);
        if (member != null && member.learner()) return null;
        boolean votes = member != null;
        int others = cluster.voters() - (votes ? 1 : 0);
        if (started(id) < quorum(others)) return Refusal.NOT_ENOUGH_STARTED;
        // it was not contributing to the quorum anyway
        if (id != self && activeSince.applyAsLong(id) == Transport.INACTIVE) return null;
        return connected() - 1 < quorum(cluster.voters() - 1) ? Refusal.UNHEALTHY : null;
    }

    /**
     * Returns why a learner cannot be promoted, or null if it can. The learner counts as started, since its log is
     * known to have caught up.
     */
    @Nullable
    Refusal mayPromote() {
        return started(0) + 1 < quorum(cluster.voters() + 1) ? Refusal.NOT_ENOUGH_STARTED : null;
    }

    /** Counts the voters that have published themselves, excluding the given id; 0 excludes none. */
    private int started(long but) {
        return voters(member -> member.id() != but && !member.name().isEmpty());
    }

    private int connected() {
        return voters(member -> member.id() == self || isHealthy(member.id()));
    }

    private int voters(Predicate<Member> which) {
        return (int) cluster.members().stream()
                .filter(member -> !member.learner() && which.test(member))
                .count();
    }

    private boolean isHealthy(long id) {
        long since = activeSince.applyAsLong(id);
        return since != Transport.INACTIVE && healthySinceNanos - since >= 0;
    }

    private static int quorum(int members) {
        return members / 2 + 1;
    }
}
