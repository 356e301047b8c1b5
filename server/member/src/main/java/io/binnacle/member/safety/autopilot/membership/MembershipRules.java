package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.MemberIds;
import io.binnacle.base.text.GoDuration;
import io.binnacle.member.replication.startup.DataOwner;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Change;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Kind;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.safety.autopilot.membership.MembershipRequest.Move;
import io.binnacle.member.safety.autopilot.membership.MembershipRequest.Replace;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup.Timing;
import io.binnacle.member.state.config.Pod;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Decides on changes of membership, as a pure function of what one member, the observer, has seen. A member is removed
 * only if its StatefulSet has shrunk, if it is a pod's silent learner in another pod's way, or if a successor asks for
 * its place. A successor is a process that takes over a member's name under a new id. No rule adds a voter.
 *
 * @param leads whether the observer leads, and has sampled the members in this term
 * @param activities by id; they count only if it leads
 * @param pod the observer's; null outside a StatefulSet
 */
record MembershipRules(
        Membership.State cluster,
        boolean leads,
        Map<Long, MemberActivity> activities,
        long electionNanos,
        int learnersMax,
        long patienceNanos,
        @Nullable Pod pod,
        Scale scale) {

    /**
     * A member is taken for gone after this many election timeouts if another process has its address. A few are
     * enough, since that process is itself evidence that the member is gone.
     */
    static final int SILENT_ELECTIONS = 5;
    /** A learner must keep up for this many election timeouts, since a voter that lags can delay commits. */
    private static final int STEADY_ELECTIONS = 3;
    /** A pod's learner gives way to another pod after this many election timeouts of silence: enough for a restart. */
    private static final int GIVE_WAY_ELECTIONS = 30;

    /** The next step that gives the asker the place of the member with its name. */
    MembershipDecision on(Replace asker) {
        if (!leads) return Response.elsewhere("it does not lead");
        SemVer version = cluster.clusterVersion();
        if (version != null && asker.version().isBelow(version)) {
            return Response.refuses("the cluster's version " + version.majorMinor() + " is above this member's");
        }
        List<Member> there = cluster.members().stream()
                .filter(each ->
                        !Collections.disjoint(each.peerUrls(), asker.peerUrls()) || isSamePod(each, asker.peerUrls()))
                .toList();
        List<Member> found = there.isEmpty() ? named(asker.name()) : there;
        if (found.isEmpty()) return isPod(asker.peerUrls()) ? onNewPod(asker) : onUnlisted(asker);
        Member old = found.getFirst();
        if (found.size() > 1) return Response.refuses("several members have its name or its addresses");
        if (!old.name().isEmpty() && !old.givenName().equals(asker.name())) {
            return Response.refuses("its address belongs to " + text(old));
        }
        if (isImpostor(old, asker.peerUrls())) return refuseImpostor(old);
        if (isFree(old, asker)) return new Response(Kind.GRANTED, old.id(), "");
        boolean inPlace = !there.isEmpty();
        boolean ofPredecessor = inPlace && asker.lost().isAmong(cluster.removed());
        if (asker.lost() instanceof DataOwner.Known(long owner) && owner != old.id() && !ofPredecessor) {
            return Response.refuses("its data is of member " + Member.hex(owner) + ", not of " + text(old));
        }
        return onListed(asker, old, inPlace);
    }

    /**
     * Whether the asker may take a listed id that has never been published. If it has old data, it must not take a
     * voter's: that voter may have voted before it published itself, and the vote is lost with the data.
     */
    private static boolean isFree(Member listed, Replace asker) {
        return !listed.hasRun()
                && isSame(listed.peerUrls(), asker.peerUrls())
                && (listed.learner()
                        ? !asker.lost().is(listed.id())
                        : !asker.lost().hasData());
    }

    /**
     * What an asker may do whose request the leader has refused to hear: take a place that an operator has added, as
     * any joining etcd member can.
     */
    static Response byHand(Replace asker, List<Member> members, String refusal) {
        String removal = "";
        for (Member each : members) {
            if (isFree(each, asker)) return new Response(Kind.GRANTED, each.id(), "");
            if (each.name().equals(asker.name()) || isSame(each.peerUrls(), asker.peerUrls()))
                removal = "'etcdctl member remove " + Member.hex(each.id()) + "' and ";
        }
        return Response.refuses(refusal + ". To admit it by hand, run as root " + removal + "'etcdctl member add "
                + asker.name() + " --learner --peer-urls=" + String.join(",", asker.peerUrls()) + "'");
    }

    private List<Member> named(String name) {
        return cluster.members().stream()
                .filter(each -> each.givenName().equals(name))
                .toList();
    }

    /** Removal comes first: a dead voter beside its successor would only raise the quorum. */
    private MembershipDecision onListed(Replace asker, Member old, boolean inPlace) {
        long neededNanos = Math.max(Timing.waitNanos(SILENT_ELECTIONS, electionNanos), inPlace ? 0 : patienceNanos);
        String needed = GoDuration.format(neededNanos);
        if (activity(old).silentNanos() < neededNanos) {
            return Response.waits(text(old) + " has not been silent for " + needed);
        }
        MembershipDecision busy = waitForLearner(asker, Set.of(old));
        if (busy != null) return busy;
        if (!asker.replaces().equals(OptionalLong.of(old.id()))) return new Response(Kind.READY, old.id(), "");
        String why = inPlace ? "has lost its data" : "was silent for " + needed + ", and a successor asks";
        return new Change(Action.REMOVE_MEMBER, old, text(old) + " " + why);
    }

    /**
     * Decides on an asker that the cluster does not list. It is added only if its own earlier request has removed its
     * predecessor, and never again once an operator has removed it.
     */
    private MembershipDecision onUnlisted(Replace asker) {
        if (!asker.resumes() || asker.replaces().stream().noneMatch(this::lacksSuccessor))
            return Response.refuses("the cluster has no member named " + asker.name() + ", or has removed it");
        MembershipDecision busy = waitForLearner(asker, Set.of());
        if (busy != null) return busy;
        long replaced = asker.replaces().orElseThrow();
        Member successor = new Member(MemberIds.successor(replaced), asker.peerUrls(), true, asker.name(), List.of());
        return new Change(Action.ADD_LEARNER, successor, text(successor) + " succeeds " + Member.hex(replaced));
    }

    /** Whether a member was removed, and its successor has never been added. */
    private boolean lacksSuccessor(long id) {
        long successor = MemberIds.successor(id);
        return cluster.removed().contains(id)
                && !cluster.removed().contains(successor)
                && cluster.member(successor) == null;
    }

    /** An unlisted pod is added whenever {@code replicas} includes it. Each removal in between gives it another id. */
    private MembershipDecision onNewPod(Replace asker) {
        if (!(scale instanceof Scale.Known known)
                || !known.includes(ordinalAt(asker.peerUrls()).orElseThrow()))
            return Response.waits("it has not seen replicas include this pod");
        MembershipDecision busy = waitForLearner(asker, Set.of());
        if (busy != null) return busy;
        long id = MemberIds.member(
                asker.peerUrls(), asker.nonce() + "/" + cluster.removed().size());
        Member added = new Member(id, asker.peerUrls(), true, asker.name(), List.of());
        return new Change(Action.ADD_LEARNER, added, text(added) + " joins, as replicas is " + known.replicas());
    }

    /**
     * The excluded pod to remove next, if any: those that are down first, and then the highest. The voters that remain
     * must have a quorum that is up. Only a leader that stays removes, so the data is never left to pods that go.
     *
     * @param connected whether the observer is, or has a connection to, a member
     */
    @Nullable
    Change departure(LongPredicate connected) {
        if (pod == null || !leads || !(scale instanceof Scale.Known known) || !known.includes(pod.ordinal()))
            return null;
        Predicate<Member> votes =
                each -> !each.learner() && activity(each).steadyNanos() > 0 && connected.test(each.id());
        Member next = cluster.members().stream()
                .filter(this::isExcluded)
                .min(Comparator.comparing(votes::test)
                        .thenComparingInt(each -> -ordinalAt(each.peerUrls()).orElseThrow()))
                .orElse(null);
        if (next == null) return null;
        List<Member> rest = cluster.otherVoters(next.id());
        if (2 * rest.stream().filter(votes).count() <= rest.size()) return null;
        return new Change(Action.SCALE_DOWN, next, text(next) + " leaves, as replicas is " + known.replicas());
    }

    private OptionalInt ordinalAt(List<String> urls) {
        return pod == null ? OptionalInt.empty() : pod.ordinalAt(urls);
    }

    private boolean isPod(List<String> urls) {
        return ordinalAt(urls).isPresent();
    }

    private boolean isSamePod(Member member, List<String> urls) {
        return isPod(urls) && ordinalAt(urls).equals(ordinalAt(member.peerUrls()));
    }

    /** Whether a pod's place is claimed from another address, as by a copy of its volume. */
    private boolean isImpostor(Member listed, List<String> urls) {
        if (pod == null || !isPod(listed.peerUrls())) return false;
        return !isSamePod(listed, urls) || !urls.stream().allMatch(pod::sharesScheme);
    }

    private static Response refuseImpostor(Member listed) {
        return Response.refuses(text(listed) + " is a pod of a StatefulSet, and stays at that address");
    }

    private boolean isExcluded(Member member) {
        return ordinalAt(member.peerUrls()).stream().anyMatch(scale::excludes);
    }

    /**
     * Why a replacement must wait for a learner; null if it need not. Only one successor may be catching up at a time.
     * There must also be room for another learner, or the removal would shrink the cluster for good. A pod's silent
     * learner is removed for another pod, since it gets a new place whenever it returns.
     */
    private @Nullable MembershipDecision waitForLearner(Replace asker, Set<Member> replaced) {
        List<Member> learners = cluster.members().stream()
                .filter(each -> each.learner() && !replaced.contains(each))
                .toList();
        if (learners.size() < learnersMax && learners.stream().noneMatch(cluster::isSuccessor)) return null;
        for (Member each : learners) {
            boolean gone = activity(each).silentNanos() >= Timing.waitNanos(GIVE_WAY_ELECTIONS, electionNanos);
            if (gone && isPod(each.peerUrls()) && isPod(asker.peerUrls()))
                return new Change(
                        Action.REMOVE_MEMBER,
                        each,
                        text(each) + " is a silent learner, and " + asker.name() + " asks to join");
        }
        return learners.isEmpty()
                ? Response.refuses("--max-learners is 0")
                : Response.waits(text(learners.getFirst()) + " is a learner, and must first be promoted or removed");
    }

    /** Whether to list a member at its new address, given what answered at each. */
    MembershipDecision on(Move asker, boolean oldAnswers, boolean newAnswers) {
        Member listed = cluster.member(asker.id());
        if (listed == null || !isSame(listed.peerUrls(), asker.from())) {
            return Response.refuses("an operator has changed the member meanwhile");
        }
        if (isImpostor(listed, asker.peerUrls())) return refuseImpostor(listed);
        if (oldAnswers) return Response.waits("its old address still answers");
        if (!newAnswers) return Response.waits("it does not answer at its new address");
        for (Member other : cluster.members()) {
            if (other.id() == listed.id() || Collections.disjoint(other.peerUrls(), asker.peerUrls())) continue;
            return Response.waits("its new address belongs to " + text(other));
        }
        if (asker.dryRun()) return new Response(Kind.READY, listed.id(), "");
        return new Change(
                Action.UPDATE_ADDRESS,
                new Member(listed.id(), asker.peerUrls(), false, "", List.of()),
                text(listed) + " is silent there, and answers at " + String.join(",", asker.peerUrls()));
    }

    /** The learner to promote, if any. One that an operator has added is left to them for {@code patienceNanos}. */
    @Nullable
    Change promotion() {
        if (!leads) return null;
        for (Member member : cluster.members()) {
            MemberActivity seen = activity(member);
            if (!member.learner() || !member.hasRun() || member.isStandby()) continue;
            if (seen.steadyNanos() < Timing.waitNanos(STEADY_ELECTIONS, electionNanos)) continue;
            if (isExcluded(member)) continue;
            if (isPod(member.peerUrls()) || cluster.isSuccessor(member))
                return new Change(Action.PROMOTE, member, text(member) + " has caught up");
            if (seen.waitedNanos() < patienceNanos) continue;
            String why = " caught up " + GoDuration.format(patienceNanos) + " ago, and nobody has promoted it";
            return new Change(Action.PROMOTE, member, text(member) + why);
        }
        return null;
    }

    private MemberActivity activity(Member member) {
        return activities.getOrDefault(member.id(), MemberActivity.NEW);
    }

    static boolean isSame(List<String> urls, List<String> others) {
        return Set.copyOf(urls).equals(Set.copyOf(others));
    }

    private static String text(Member member) {
        return "member " + Member.hex(member.id()) + (member.name().isEmpty() ? "" : " (" + member.name() + ")")
                + " at " + String.join(",", member.peerUrls());
    }
}
