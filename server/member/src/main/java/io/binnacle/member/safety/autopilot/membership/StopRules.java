package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Change;
import io.binnacle.member.safety.autopilot.membership.PodReport.Stop;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup.Timing;
import io.binnacle.member.state.config.Pod;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.LongPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a leader does for a pod whose stop would take its data and the quorum along for good. The decision is pure.
 *
 * <ol>
 *   <li>It does nothing until such a pod has waited in vain, and asks to leave.
 *   <li>It removes that pod, if the rest have a quorum that is up and does not stop before them.
 *   <li>Otherwise it first removes a silent pod, which lowers the quorum. That pod gets a new place when it returns.
 * </ol>
 *
 * @param pod the leader's, which stays
 * @param activities by id, as sampled in the leader's term
 * @param stops by ordinal, of the pods that have had their signal
 * @param connected whether the leader is, or has a connection to, a member
 */
record StopRules(
        Pod pod,
        List<Member> members,
        Map<Long, MemberActivity> activities,
        long electionNanos,
        Map<Integer, Stop> stops,
        LongPredicate connected) {

    /** The voter to remove next, if any. */
    @Nullable
    Change removal() {
        List<Member> leavers =
                voters().filter(each -> stop(each) == Stop.LEAVING).toList();
        if (leavers.isEmpty()) return null;
        for (Member each : leavers) {
            if (hasQuorumWithout(each)) return removal(each, "stops, and has no volume that would keep its data");
        }
        return voters().filter(each -> isSilentPod(each) && hasQuorumWithout(each))
                .findFirst()
                .map(each ->
                        removal(each, "is silent, and " + leavers.getFirst().name() + " must leave"))
                .orElse(null);
    }

    private static Change removal(Member member, String why) {
        String reason = "member " + Member.hex(member.id()) + " (" + member.name() + ") " + why;
        return new Change(Action.SCALE_DOWN, member, reason);
    }

    private boolean hasQuorumWithout(Member removed) {
        List<Member> rest = voters().filter(each -> each.id() != removed.id()).toList();
        return 2 * rest.stream().filter(this::goesOnVoting).count() > rest.size();
    }

    /** A pod that asks to leave votes until it is removed. Any other that has had its signal may end at once. */
    private boolean goesOnVoting(Member member) {
        return activity(member).steadyNanos() > 0 && connected.test(member.id()) && stop(member) != Stop.SIGNALLED;
    }

    private boolean isSilentPod(Member member) {
        return pod.ordinalAt(member.peerUrls()).isPresent()
                && activity(member).silentNanos() >= Timing.waitNanos(MembershipRules.SILENT_ELECTIONS, electionNanos);
    }

    private Stream<Member> voters() {
        return members.stream().filter(each -> !each.learner());
    }

    private Stop stop(Member member) {
        OptionalInt ordinal = pod.ordinalAt(member.peerUrls());
        return ordinal.isPresent() ? stops.getOrDefault(ordinal.getAsInt(), Stop.NONE) : Stop.NONE;
    }

    private MemberActivity activity(Member member) {
        return activities.getOrDefault(member.id(), MemberActivity.NEW);
    }
}
