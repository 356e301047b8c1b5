package io.binnacle.member.safety.autopilot.membership;

import io.binnacle.base.Check;
import io.binnacle.base.MemberIds;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.RestoreIds;
import io.binnacle.member.replication.cluster.HttpRemoteCluster;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.startup.DataOwner;
import io.binnacle.member.replication.startup.Loss;
import io.binnacle.member.replication.startup.NewIdentity;
import io.binnacle.member.replication.startup.RejoinFile;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Kind;
import io.binnacle.member.safety.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.safety.autopilot.membership.PlacementRules.Restore;
import io.binnacle.member.safety.autopilot.membership.PodReport.Holds;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.config.Pod;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the place of a pod that has no data to start on: the cluster that it belongs to, and its id there. It never
 * gives up, since a restart would change nothing.
 *
 * <ol>
 *   <li>It reads the StatefulSet, and asks every other pod what it holds.
 *   <li>It notes on its volume what it must not forget, and does what {@link PlacementRules} decide.
 *   <li>To join, it asks the leader for a place. Once that is granted, it puts any old data aside.
 * </ol>
 */
final class PodPlacement extends Placement {
    private static final Logger LOG = LoggerFactory.getLogger(PodPlacement.class);

    private final Pod pod;
    private final Disk disk;
    private final Scale.Source source;
    private final RestoreIds restoreIds;
    private final PodReport own;

    /** The ordinals that were seen with data. They must answer before a founding, even if they are scaled away. */
    private final Set<Integer> holders = new TreeSet<>();

    /** The pod whose leader is asked next; null if all pods are. */
    private @Nullable PodReport guide;

    private OptionalLong replaces = OptionalLong.empty();
    private int surveys;

    PodPlacement(
            MemberSetup setup,
            Loss loss,
            Disk disk,
            Clock clock,
            PeerCalls calls,
            Scale.Source source,
            AddressProof proof)
            throws IOException {
        super(setup, loss, disk, clock, calls, proof, "for its place in the cluster");
        this.pod = Check.present(setup.cluster().pod());
        this.disk = disk;
        this.source = source;
        this.restoreIds = new RestoreIds(disk, setup.storage().dataDir());
        List<String> restores = loss.owner().hasData() ? restoreIds.read() : List.of();
        Holds holds = loss.owner().hasData() ? Holds.OLD_DATA : Holds.NOTHING;
        if (restoreIds.isPending() && pod.accepts(restores)) holds = Holds.RESTORED_DATA;
        this.own = new PodReport(
                pod.peerUrl(), holds, restores, OptionalLong.empty(), Set.of(), List.of(), PodReport.Stop.NONE);
        if (holds == Holds.NOTHING)
            loss.peerUrls().forEach(url -> pod.ordinalAt(List.of(url)).ifPresent(holders::add));
        LOG.atInfo().addKeyValue("reason", loss.evidence()).log("asking the other pods for this one's place");
    }

    @Override
    public void ask(Consumer<Step> then) {
        PodReport serving = guide;
        if (serving != null) {
            askLeader(serving, then);
        } else {
            Set<Integer> known = Set.copyOf(holders);
            source.read(scale -> survey(scale, known, then));
        }
    }

    /** Runs on any thread. */
    private void survey(Scale scale, Set<Integer> known, Consumer<Step> then) {
        int pods = scale instanceof Scale.Known read ? Math.max(read.replicas(), read.pods()) : 0;
        IntStream ordinals = IntStream.range(0, Pod.REPLICAS_MAX).filter(each -> each < pods || known.contains(each));
        PodSurvey.take(calls, pod, ordinals, survey -> then.accept(() -> onSurvey(scale, survey)));
    }

    private Duration onSurvey(Scale scale, PodSurvey survey) throws StartError, IOException {
        if (scale.includes(pod.ordinal())) remember(survey);
        switch (rules().decide(scale, survey)) {
            case PlacementRules.Wait(String reason) -> {
                return pause(reason);
            }
            case PlacementRules.Join(List<PodReport> serving) ->
                guide = serving.get(Math.floorMod(surveys++, serving.size())); // one may name a deposed leader
            case PlacementRules.StartRestored() -> startRestored(survey);
            case PlacementRules.Found() -> found(survey);
        }
        return Duration.ZERO;
    }

    /** Records who has data even if a pod serves, since that pod may be gone before this one has joined. */
    private void remember(PodSurvey survey) throws StartError, IOException {
        for (Map.Entry<Integer, PodReport> each : survey.reports().entrySet()) {
            PodReport other = each.getValue();
            boolean counts = other.holds() != Holds.NOTHING && pod.accepts(other.restores());
            if (counts && holders.add(each.getKey()) && own.holds() == Holds.NOTHING) note();
            if (own.holds() == Holds.RESTORED_DATA && isAhead(other) && !restoreIds.isOvertaken())
                restoreIds.markOvertaken();
        }
    }

    /**
     * Whether another pod has writes that the restored data lacks. A restore that is set without a stop reaches one pod
     * while the others go on. One that stays set runs again on a new volume.
     */
    private boolean isAhead(PodReport other) {
        return other.serves()
                || (other.holds() != Holds.RESTORED_DATA && other.restores().contains(pod.restoreId()));
    }

    private PlacementRules rules() throws IOException {
        return new PlacementRules(
                pod, own, loss, holders, restore(), setup.storage().dataDir());
    }

    private Restore restore() throws IOException {
        if (own.holds() == Holds.RESTORED_DATA && restoreIds.isOvertaken()) return Restore.OVERTAKEN;
        return disk.exists(setup.storage().dataDir().resolve(DataLayout.RESTORE_WORK))
                ? Restore.UNFINISHED
                : Restore.SOUND;
    }

    private void startRestored(PodSurvey survey) throws IOException {
        Check.that(survey.silent().isEmpty(), "a restore starts while pods are silent: %s", survey);
        file.delete();
        restoreIds.confirm(survey.reports().values().stream()
                .flatMap(each -> each.restores().stream())
                .toList());
        LOG.atInfo().addKeyValue("restore-ids", own.restores()).log("all pods wait; starting on the restored data");
        end(null);
    }

    /** The ids are random, so that no volume of an earlier cluster passes for one of this. */
    private void found(PodSurvey survey) throws IOException {
        Check.that(pod.ordinal() == 0, "%s founds a cluster", pod);
        Check.that(!loss.owner().hasData(), "a cluster is founded over data: %s", loss);
        Check.that(survey.silent().isEmpty(), "a cluster is founded while pods are silent: %s", survey);
        LOG.info("all pods are empty; founding a cluster");
        file.delete();
        oldData.putAside(); // a log without entries
        List<String> urls = List.of(pod.peerUrl());
        long id = MemberIds.member(urls, proof.nonce());
        Member self = new Member(id, urls, false, pod.name(0), List.of());
        end(new NewIdentity(id, MemberIds.cluster(List.of(id)), List.of(self), List.of()));
    }

    private void askLeader(PodReport serving, Consumer<Step> then) {
        boolean foreign = loss.clusterId().isPresent() && !loss.clusterId().equals(serving.clusterId());
        DataOwner lost = foreign ? new DataOwner.Unknown() : loss.owner();
        var request = new MembershipRequest.Replace(
                pod.name(pod.ordinal()), List.of(pod.peerUrl()), SemVer.SERVER, lost, replaces, false, proof.nonce());
        long timeoutNanos = 2 * setup.timing().requestTimeoutNanos();
        request.send(calls, serving.leader(), serving.clusterId().orElseThrow(), timeoutNanos, response -> {
            MembershipResponse answer = MembershipResponse.in(response);
            if (MembershipResponse.isUnsupported(response)) {
                askForMembers(
                        serving.leader(),
                        timeoutNanos,
                        list -> then.accept(() -> onResponse(serving, byHand(serving, request, answer, list))));
            } else {
                then.accept(() -> onResponse(serving, answer));
            }
        });
    }

    /** Looks in the members of a leader that takes no requests for a place that an operator has added. */
    private static MembershipResponse byHand(
            PodReport serving, MembershipRequest.Replace asker, MembershipResponse refusal, PeerAnswer list) {
        RemoteCluster.Found found = list instanceof PeerAnswer.Answered answered
                ? HttpRemoteCluster.foundIn(serving.leader().getFirst(), answered)
                : null;
        if (found == null || found.clusterId() != serving.clusterId().orElseThrow()) return refusal;
        Response decision = MembershipRules.byHand(
                asker, found.members(), refusal.decision().reason());
        return new MembershipResponse(decision, false, found.members());
    }

    private Duration onResponse(PodReport serving, MembershipResponse answer) throws StartError, IOException {
        Response decision = answer.decision();
        if (decision.kind() == Kind.READY) {
            replaces = OptionalLong.of(decision.id());
            return Duration.ZERO;
        }
        guide = null;
        if (decision.kind() != Kind.GRANTED) return pause("the leader does not admit it: " + decision.reason());
        note();
        oldData.giveUp(loss, rules().isRedundantBeside(serving));
        restoreIds.adopt(serving.restores());
        end(new NewIdentity(decision.id(), serving.clusterId().orElseThrow(), List.of(), answer.members()));
        return Duration.ZERO;
    }

    private void note() throws StartError, IOException {
        file.write(new RejoinFile.Note(
                loss.withPeerUrls(holders.stream().map(pod::peerUrl).toList()), OptionalLong.empty()));
    }

    @Override
    public HttpHandler peerPort() {
        return HttpRoutes.builder(proof).exact(PodReport.PATH, own::send).build();
    }
}
