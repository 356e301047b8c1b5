package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.io.Disk;
import io.binnacle.io.RestoreIds;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.guard.AmnesiaGuard;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.config.Pod;
import io.binnacle.member.state.health.Reopening;
import io.binnacle.raft.NodeId;
import io.binnacle.rpc.HttpRoutes;
import java.io.IOException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a pod from serving a volume that the StatefulSet's cluster has left behind, as after scaling down and up again.
 * It asks one witness: ordinal 0, which every size includes, or there ordinal 1. It does so while its member has no
 * leader, and until ordinal 0 has once been seen in the same cluster.
 *
 * <ol>
 *   <li>If the member was removed, or the witness serves a later restore, the pod asks for a new place.
 *   <li>If the witness serves another cluster, the member is held, and a person must choose. Only ordinal 0 with
 *       a later restore goes on.
 *   <li>A silent witness changes nothing, except that it soon ends the hold with which a member starts.
 * </ol>
 */
public final class PodGuard extends Duty {
    private static final Logger LOG = LoggerFactory.getLogger(PodGuard.class);

    private static final int SILENT_ROUNDS_MAX = 3;

    private final Pod pod;
    private final int witness;
    private final PeerCalls calls;
    private final AmnesiaGuard guard;
    private final List<String> restores;
    private boolean foreign;
    private boolean confirmed;
    private int silentRounds;

    public PodGuard(LocalMember member, Pod pod, Disk disk, PeerCalls calls, AmnesiaGuard guard) throws IOException {
        super("pod-guard", member, member.setup().timing().electionNanos());
        this.pod = pod;
        this.witness = pod.ordinal() == 0 ? 1 : 0;
        this.confirmed = pod.ordinal() == 0;
        this.calls = calls;
        this.guard = guard;
        this.restores = new RestoreIds(disk, member.setup().storage().dataDir()).read();
        member.health().hold(!member.raft().filter().isEmpty(), "");
        repeatIn(0);
    }

    @Override
    protected boolean isNeeded() {
        return !confirmed
                || !member.health().isReady()
                || member.raft().leadership().leader() == NodeId.NONE;
    }

    @Override
    protected void round() {
        Consumer<@Nullable PodReport> then = this.<@Nullable PodReport>await(this::onAnswer);
        PodReport.ask(calls, pod.peerUrl(witness), then, why -> then.accept(null));
    }

    private void onAnswer(@Nullable PodReport report) {
        if (report != null) {
            judge(report);
        } else if (!confirmed && ++silentRounds < SILENT_ROUNDS_MAX) {
            return;
        }
        if (member.health().isReady()) {
            if (foreign && !confirmed) throw new Reopening(conflict()); // it is held at its next start
        } else if (member.health().hold(foreign, foreign ? conflict() : "")) {
            member.raft().filter().reconsider();
        }
    }

    private void judge(PodReport report) {
        boolean same = report.clusterId().equals(OptionalLong.of(member.clusterId()));
        if (same && report.removed().contains(member.id())) throw removal();
        if (report.serves() && PodReport.follows(report.restores(), restores)) {
            throw guard.superseded(
                    "its data is from before the restore " + report.restores().getLast());
        }
        boolean was = foreign;
        boolean outdated = PodReport.follows(restores, report.restores());
        // If both are starting, ordinal 0 comes first. Otherwise the faster pod would choose the cluster.
        boolean precedes = witness == 0 && !member.health().isReady() && !outdated;
        boolean givesWay = witness != 0 && outdated; // it does once ordinal 0 serves
        foreign = report.clusterId().isPresent() && !same && !givesWay && (was || report.serves() || precedes);
        confirmed |= same && report.serves();
        if (foreign && !was) LOG.atWarn().addKeyValue("reason", conflict()).log("the pods hold two clusters");
    }

    private String conflict() {
        return "this pod's data, of cluster " + Member.hex(member.clusterId()) + ", may be the right one, but "
                + pod.name(witness) + " has another cluster. Restore from the pod whose data is to stay";
    }

    /** Returns what ends a removed member, so that its pod can join again. Core thread only. */
    public RuntimeException removal() {
        return guard.superseded("member " + Member.hex(member.id()) + " was removed from its cluster");
    }

    /** Adds the route on which the other pods ask this one. */
    public void addTo(HttpRoutes.Builder routes, ScaleWatch scale) {
        routes.exact(PodReport.PATH, PeerHttp.allow("GET", exchange -> {
            scale.prompt();
            report(scale.ownStop()).send(exchange);
        }));
    }

    private PodReport report(PodReport.Stop stop) {
        Membership.State cluster = member.membership();
        Member leader = cluster.member(member.raft().leadership().leader());
        List<String> leads = leader != null && member.health().isReady() ? leader.peerUrls() : List.of();
        return new PodReport(
                pod.peerUrl(),
                PodReport.Holds.MEMBER,
                restores,
                OptionalLong.of(member.clusterId()),
                cluster.removed(),
                leads,
                stop);
    }
}
