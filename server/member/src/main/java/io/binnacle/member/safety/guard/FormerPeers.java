package io.binnacle.member.safety.guard;

import io.binnacle.base.MemberIds;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.ClusterToken;
import io.binnacle.member.replication.startup.Remedy;
import io.binnacle.member.replication.transport.DiallingPeer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.config.MemberSetup;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Detects that a sole voter has forgotten its peers. Nobody joins its cluster without its consent, so an unknown caller
 * is either from a past that it has lost, or from an unrelated cluster. Confined to the core thread.
 *
 * <ol>
 *   <li>An unknown caller becomes a suspect. A member that has not served yet waits until all suspects are judged.
 *   <li>Each is asked for its member list at once, so one that is silent hides no other. It is harmless if the list
 *       lacks this member, or if the operator has given this member a new cluster token.
 *   <li>A suspect of another cluster that cannot be asked is given up for now, and asked again when it next calls.
 *       Until this member serves, so are members of that cluster that call later.
 *   <li>Otherwise this member has lost its data, and {@link DataLoss} ends it. If it was restored from a snapshot, it
 *       stops only while the old cluster still has a quorum.
 * </ol>
 */
final class FormerPeers {

    private static final Logger LOG = LoggerFactory.getLogger(FormerPeers.class);
    private static final int SUSPECTS_MAX = 16;
    private static final int STRANGERS_MAX = 64;
    private static final int UNANSWERED_ELECTIONS_MAX = 3;
    /** Leaves time for the requests that follow. */
    private static final long UNANSWERED_NANOS_MAX = MemberSetup.Timing.WAIT_NANOS_MAX / 2;

    private final LocalMember member;
    private final GuardFile file;
    private final PeerQueries queries;
    private final DataLoss dataLoss;
    private final long giveUpNanos;
    /**
     * The callers that were judged harmless before the member served, with their clusters. Each holds it up only once.
     */
    private final Map<Long, Long> strangers = new HashMap<>();

    /** The callers that are yet to be judged. */
    private final SequencedSet<DiallingPeer> suspects = new LinkedHashSet<>();
    /** The suspects whose answer is due. */
    private final Set<DiallingPeer> asked = new HashSet<>();

    private boolean warned;
    private long nextNanos;

    FormerPeers(LocalMember member, GuardFile file, PeerQueries queries) {
        this.member = member;
        this.file = file;
        this.queries = queries;
        this.dataLoss = new DataLoss(member, file);
        this.nextNanos = member.clock().nanoTime();
        this.giveUpNanos =
                nextNanos + Math.min(member.setup().timing().waitNanos(UNANSWERED_ELECTIONS_MAX), UNANSWERED_NANOS_MAX);
    }

    void called(DiallingPeer caller) {
        if (!isSuspect(caller) || (!member.health().isReady() && hasHadItsTime(caller))) return;
        if (suspects.size() < SUSPECTS_MAX) suspects.add(caller);
        askAll();
    }

    /** Each member of a cluster that cannot be asked would otherwise hold the start up for one more request. */
    private boolean hasHadItsTime(DiallingPeer caller) {
        return strangers.containsKey(caller.id()) || (isOverdue(caller) && strangers.containsValue(caller.clusterId()));
    }

    private boolean isOverdue(DiallingPeer caller) {
        return caller.clusterId() != member.clusterId() && member.clock().nanoTime() - giveUpNanos >= 0;
    }

    /** Whom a member that has not served yet must wait for; empty for nobody. */
    String waitsFor() {
        if (suspects.isEmpty()) return "";
        DiallingPeer own = suspects.stream()
                .filter(each -> each.clusterId() == member.clusterId())
                .findFirst()
                .orElse(null);
        return evidence(own == null ? suspects.getFirst() : own)
                + ". It waits until that member says whether it has lost data"
                + (own == null ? ", for at most a minute" : ", however long that takes");
    }

    /** Asks each suspect whose answer is not due for its members, unless a question has just ended. */
    void askAll() {
        if (member.clock().nanoTime() - nextNanos < 0) return;
        for (DiallingPeer caller : List.copyOf(suspects)) {
            if (asked.add(caller)) ask(caller);
        }
    }

    private void ask(DiallingPeer caller) {
        queries.members(caller.clusterId(), caller.peerUrls(), members -> {
            if (members == null || members.isEmpty()) {
                end(caller, isOverdue(caller) || strangers.containsValue(caller.clusterId()));
            } else if (!isSuspect(caller) || !namesThisMember(caller, members)) {
                end(caller, true);
            } else if (hasNewToken(caller, members)) {
                warnOnce(caller);
                end(caller, true);
            } else if (!file.isRestored()) {
                throw lost(caller);
            } else {
                askAboutRestore(caller);
            }
        });
    }

    /**
     * Judges a suspect when this member was restored. Old members are ignored, unless they still have a quorum, so that
     * two clusters would serve. The member then stops, but records nothing, since its data is not at fault.
     */
    private void askAboutRestore(DiallingPeer caller) {
        queries.report(caller.id(), caller.peerUrls(), report -> {
            if (report != null && !report.progress().missesRestore(member.id(), file.restore())) throw lost(caller);
            if (report == null || report.starting()) {
                end(caller, true);
                return;
            }
            queries.hasQuorum(caller.peerUrls(), has -> {
                end(caller, true);
                if (has == null || !has) return;
                member.health().lost();
                throw new Amnesia("this member was restored from a snapshot, but the old cluster still serves: "
                        + evidence(caller) + ". Stop the old members, and start this one again");
            });
        });
    }

    private RuntimeException lost(DiallingPeer caller) {
        String kept = member.health().isReady()
                ? ". What it has accepted alone is not in that cluster; keep its directory"
                : "";
        return dataLoss.ofSoleVoter(caller, evidence(caller) + kept);
    }

    private void end(DiallingPeer caller, boolean harmless) {
        MemberSetup.Timing timing = member.setup().timing();
        boolean serves = member.health().isReady();
        asked.remove(caller);
        nextNanos = member.clock().nanoTime() + (serves ? timing.electionNanos() : timing.tickNanos());
        if (harmless || serves) suspects.remove(caller);
        if (harmless && strangers.size() < STRANGERS_MAX) strangers.put(caller.id(), caller.clusterId());
    }

    /** Whether the operator meant to found a new cluster: the token is neither the default nor the caller's. */
    private boolean hasNewToken(DiallingPeer caller, List<Member> members) {
        return caller.clusterId() != member.clusterId()
                && !member.setup().cluster().initialClusterToken().equals(MemberIds.DEFAULT_TOKEN)
                && !ClusterToken.founded(member.setup().cluster(), caller.clusterId(), members);
    }

    /** An old token looks new too, once the founders' addresses are gone. */
    private void warnOnce(DiallingPeer caller) {
        if (warned) return;
        warned = true;
        LOG.atWarn()
                .addKeyValue("remote-cluster-id", Member.hex(caller.clusterId()))
                .addKeyValue(
                        "remedy",
                        "if it is meant to be part of that cluster, it has lost its data, so stop it. "
                                + Remedy.replace(caller.to(), member.setup()))
                .log("serving a cluster with a new token, although a running one lists this member");
    }

    /**
     * Whether a caller may be a forgotten peer. It may expect other ids: a wiped member whose flags name only itself
     * founds a new cluster, with ids that differ from those it had.
     */
    private boolean isSuspect(DiallingPeer caller) {
        if (!member.raft().filter().isSoleVoter()) return false;
        if (caller.clusterId() != member.clusterId() || caller.to() != member.id())
            return file.foundedAlone() && member.setup().cluster().pod() == null; // a pod has asked all others first

        Membership.State known = member.membership();
        return known.member(caller.id()) == null && !known.removed().contains(caller.id());
    }

    /**
     * Whether the caller lists this member by name. A list that includes a member which this one has removed does not
     * count: that caller was left behind by {@code --force-new-cluster}.
     */
    private boolean namesThisMember(DiallingPeer caller, List<Member> members) {
        String name = member.setup().attributes().name();
        return members.stream()
                        .anyMatch(each ->
                                each.id() == caller.to() && each.givenName().equals(name))
                && members.stream()
                        .noneMatch(each -> member.membership().removed().contains(each.id()));
    }

    private static String evidence(DiallingPeer caller) {
        return "member " + Member.hex(caller.id()) + " of cluster " + Member.hex(caller.clusterId()) + " at "
                + String.join(",", caller.peerUrls()) + " calls it as a peer, but its data says that it is alone";
    }
}
