package io.binnacle.cli.member;

import static io.binnacle.base.text.ReportText.forShell;
import static io.binnacle.base.text.ReportText.printable;

import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.MemberStatus.State;
import io.binnacle.command.CommandFailure;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The goal of replacing a member, and the pure function from a cluster's status to the next step.
 *
 * <ol>
 *   <li>Remove the old member, once it has stopped and the rest has a quorum. This comes first, since a fourth voter
 *       beside a dead one would need all three live ones for a quorum.
 *   <li>Add the successor as a learner. It is identified by its peer URLs, since it has no name until it starts.
 *       If a standby or another learner has the last place, add it as a voter, provided that the rest are a quorum.
 *   <li>Wait until the operator has started it and it has caught up.
 *   <li>Promote it, if the larger cluster has a quorum of healthy voters.
 * </ol>
 *
 * @param oldId the only member that may be removed; 0 if it is gone already
 * @param learner whether the successor is to stay a learner
 */
record MemberReplacement(String name, long oldId, List<String> peerUrls, boolean learner) {

    /**
     * Finds out how far a replacement has come. A learner with the name is taken for the successor.
     *
     * @param word a member's name or id
     * @param peerUrls the successor's; empty to keep those that the member has
     */
    static MemberReplacement of(ClusterStatus status, String word, List<String> peerUrls, boolean learner)
            throws CommandFailure {
        String doubt = doubt(status);
        if (doubt != null) throw failure(doubt);
        List<MemberStatus> members = status.members();
        MemberStatus old = old(members, word, peerUrls);
        String name = old == null ? word : old.name();
        List<String> urls = peerUrls.isEmpty() ? presentUrls(members, name, old) : peerUrls;
        for (MemberStatus each : members) {
            if (each.name().isEmpty() || each.name().equals(name) || Collections.disjoint(each.peerUrls(), urls)) {
                continue;
            }
            throw failure(String.join(",", urls) + " belongs to " + each.name() + ": check --peer-urls");
        }
        return new MemberReplacement(name, old == null ? 0 : old.id(), urls, learner || (old != null && old.learner()));
    }

    static CommandFailure failure(String message) {
        return CommandFailure.of(1, printable(message));
    }

    /** Why the status cannot be acted on; null if it can. */
    static @Nullable String doubt(ClusterStatus status) {
        List<HealthFinding> doubts = status.findings().stream()
                .filter(each -> each.verdict() == ClusterHealth.UNKNOWN
                        || Set.of("quorum", "leaders").contains(each.check()))
                .toList();
        if (doubts.isEmpty()) return null;
        return doubts.stream().map(HealthFinding::text).collect(Collectors.joining("; ")) + ". See binnacle doctor";
    }

    private static @Nullable MemberStatus old(List<MemberStatus> members, String word, List<String> peerUrls)
            throws CommandFailure {
        for (MemberStatus each : members) {
            if (Long.toHexString(each.id()).equals(word) && !each.name().isEmpty()) return each;
        }
        List<MemberStatus> failed = members.stream()
                .filter(each -> each.name().equals(word))
                .filter(each -> (!each.learner() && each.state() != State.HEALTHY)
                        || (!peerUrls.isEmpty() && Collections.disjoint(each.peerUrls(), peerUrls)))
                .toList();
        if (failed.size() > 1) {
            throw failure("several members are named " + word + ": give the id from etcdctl member list");
        }
        return failed.isEmpty() ? null : failed.getFirst();
    }

    private static List<String> presentUrls(List<MemberStatus> members, String name, @Nullable MemberStatus old)
            throws CommandFailure {
        List<MemberStatus> successors = members.stream()
                .filter(each -> each.label().equals(name) && !each.equals(old))
                .toList();
        if (successors.isEmpty() && old != null) return old.peerUrls();
        if (successors.isEmpty()) {
            successors = members.stream().filter(each -> each.name().isEmpty()).toList();
        }
        if (successors.size() == 1) return successors.getFirst().peerUrls();
        throw failure("no single member is named " + name + "; there are "
                + members.stream().map(MemberStatus::label).collect(Collectors.joining(", "))
                + ". To add it, give --peer-urls");
    }

    Step next(ClusterStatus status) {
        String doubt = doubt(status);
        if (doubt != null) return new Step.Blocked(doubt);
        MemberStatus successor = status.members().stream()
                .filter(each -> each.id() != oldId && !Collections.disjoint(each.peerUrls(), peerUrls))
                .findFirst()
                .orElse(null);
        MemberStatus old = status.member(oldId).orElse(null);
        if (old != null) return remove(status, old, successor != null);
        if (successor == null) return new Step.Add(!learner && isQuorum(status.healthyVoters(), status.voters() + 1));
        if (successor.state() == State.UNSTARTED) return new Step.Start(initialCluster(status, successor));
        if (successor.state() != State.HEALTHY) {
            return new Step.Await(successor.label() + " to serve at " + successor.endpoint());
        }
        if (learner || successor.role() != MemberStatus.Role.LEARNER) return new Step.Done(successor);
        if (!status.isCaughtUp(successor)) return new Step.Await(successor.label() + " to catch up");
        return isQuorum(status.healthyVoters() + 1, status.voters() + 1)
                ? new Step.Promote(successor)
                : new Step.Blocked(tooFew(status));
    }

    private Step remove(ClusterStatus status, MemberStatus old, boolean succeeded) {
        String running = name + " still runs. If you mean to replace it, stop it first";
        if (old.state() == State.HEALTHY) return new Step.Refused(running);
        if (old.sample() != null || status.isConnected(old)) return new Step.Blocked(running);
        boolean needsPlace = learner && !old.learner() && !succeeded;
        if (needsPlace && status.members().stream().anyMatch(MemberStatus::learner)) {
            return new Step.Refused("another learner may have the only place, so nothing was changed. Leave out"
                    + " --learner. If --max-learners leaves room, run etcdctl member remove "
                    + Long.toHexString(old.id()) + ", and then " + command());
        }
        return isQuorum(status.healthyVoters(), status.voters() - (old.learner() ? 0 : 1))
                ? new Step.Remove(old)
                : new Step.Blocked(tooFew(status));
    }

    private static boolean isQuorum(int healthy, int voters) {
        return healthy > voters / 2;
    }

    private static String tooFew(ClusterStatus status) {
        return "only " + status.healthyVoters() + " of " + status.voters() + " voters are known to be healthy, so the"
                + " change could cost the quorum. See binnacle doctor";
    }

    private String initialCluster(ClusterStatus status, MemberStatus successor) {
        return status.members().stream()
                .flatMap(each ->
                        each.peerUrls().stream().map(url -> (each.equals(successor) ? name : each.label()) + "=" + url))
                .sorted()
                .collect(Collectors.joining(","));
    }

    /** The command that resumes this replacement at any step. */
    String command() {
        return "binnacle member replace " + forShell(name) + " --peer-urls=" + forShell(String.join(",", peerUrls))
                + (learner ? " --learner" : "");
    }
}
