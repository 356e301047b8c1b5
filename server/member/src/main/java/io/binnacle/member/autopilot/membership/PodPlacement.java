package io.binnacle.member.autopilot.membership;

import io.binnacle.base.Check;
import io.binnacle.base.MemberIds;
import io.binnacle.io.Clock;
import io.binnacle.io.DataLayout;
import io.binnacle.io.DataPart;
import io.binnacle.io.Disk;
import io.binnacle.io.RestoreIds;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.autopilot.membership.MembershipDecision.Kind;
import io.binnacle.member.autopilot.membership.MembershipDecision.Response;
import io.binnacle.member.autopilot.membership.PodReport.Holds;
import io.binnacle.member.cluster.Countdown;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.member.setup.Pod;
import io.binnacle.member.start.Loss;
import io.binnacle.member.start.NewIdentity;
import io.binnacle.member.start.RejoinFile;
import io.binnacle.member.start.StartError;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the place of a pod that has no data to start on. It never gives up, since a restart would change nothing.
 *
 * <ol>
 *   <li>It reads the StatefulSet, and asks every other pod what it holds.
 *   <li>If one serves, it asks the leader for a place. Once that is granted, it puts any old data aside and joins.
 *   <li>Otherwise an empty ordinal 0 founds a cluster, if every other pod has answered that it is empty too.
 *   <li>A pod with restored data starts on it, if every other pod has answered that it waits for that restore.
 *   <li>In all other cases it says whom it waits for, and begins again.
 * </ol>
 */
final class PodPlacement implements Placement {
    private static final Logger LOG = LoggerFactory.getLogger(PodPlacement.class);

    private final MemberSetup setup;
    private final Pod pod;
    private final Loss loss;
    private final Disk disk;
    private final PeerCalls calls;
    private final Scale.Source source;
    private final AddressProof proof;
    private final OldData oldData;
    private final RejoinFile file;
    private final RestoreIds restoreIds;
    private final WaitReason waiting;
    private final PodReport own;

    /** The pods that were seen with data. They must answer before a founding, even if they are scaled away. */
    private final Set<String> holders = new TreeSet<>();

    /** The pod whose leader is asked next; null if all pods are. */
    private @Nullable PodReport guide;

    private long replaces;
    private int surveys;
    private boolean done;
    private @Nullable NewIdentity identity;

    PodPlacement(
            MemberSetup setup,
            Loss loss,
            Disk disk,
            Clock clock,
            PeerCalls calls,
            Scale.Source source,
            AddressProof proof)
            throws IOException {
        this.setup = setup;
        this.pod = Check.present(setup.cluster().pod());
        this.loss = loss;
        this.disk = disk;
        this.calls = calls;
        this.source = source;
        this.proof = proof;
        this.oldData = new OldData(setup, disk, clock);
        this.file = new RejoinFile(disk, setup);
        this.restoreIds = new RestoreIds(disk, setup.storage().dataDir());
        this.waiting = new WaitReason(clock, "for its place in the cluster");
        List<String> restores = loss.memberId() == 0 ? List.of() : restoreIds.read();
        Holds holds = loss.memberId() == 0 ? Holds.NOTHING : Holds.OLD_DATA;
        if (restoreIds.isPending() && pod.accepts(restores)) holds = Holds.RESTORED_DATA;
        this.own = new PodReport(pod.peerUrl(), holds, restores, 0, Set.of(), List.of());
        if (holds == Holds.NOTHING) holders.addAll(loss.peerUrls());
        LOG.atInfo().addKeyValue("reason", loss.evidence()).log("asking the other pods for this one's place");
    }

    @Override
    public void ask(Consumer<Placement.Step> then) {
        PodReport serving = guide;
        if (serving != null) {
            askLeader(serving, then);
        } else {
            Set<String> known = Set.copyOf(holders);
            source.read(scale -> survey(scale, known, then));
        }
    }

    /** Runs on any thread. */
    private void survey(Scale scale, Set<String> known, Consumer<Placement.Step> then) {
        List<Integer> others = IntStream.range(0, Pod.REPLICAS_MAX)
                .filter(each -> each < Math.max(scale.replicas(), scale.pods()) || known.contains(pod.peerUrl(each)))
                .filter(each -> each != pod.ordinal())
                .boxed()
                .toList();
        Map<String, PodReport> reports = new ConcurrentSkipListMap<>();
        Map<String, String> silent = new ConcurrentSkipListMap<>();
        Countdown all = new Countdown(others.size(), () -> then.accept(() -> decide(scale, reports, silent)));
        for (int other : others) {
            PodReport.ask(
                    calls,
                    pod.peerUrl(other),
                    report -> {
                        reports.put(pod.name(other), report);
                        all.arrived();
                    },
                    why -> {
                        silent.put(pod.name(other), why);
                        all.arrived();
                    });
        }
    }

    private long decide(Scale scale, Map<String, PodReport> reports, Map<String, String> silent)
            throws StartError, IOException {
        if (!scale.failure().isEmpty())
            return waiting.pause("it cannot read the StatefulSet " + pod.statefulSet() + ": " + scale.failure());
        if (!scale.includes(pod.ordinal()))
            return waiting.pause("replicas is " + scale.replicas() + ", which leaves this pod out");
        for (PodReport each : reports.values()) {
            boolean counts = each.holds() != Holds.NOTHING && pod.accepts(each.restores());
            if (counts && holders.add(each.peerUrl()) && own.holds() == Holds.NOTHING) note();
        }
        // Recorded even if a pod serves, since that pod may be gone before this one has joined.
        boolean overtaken = own.holds() == Holds.RESTORED_DATA && isOvertaken(reports.values());
        List<PodReport> serving = reports.values().stream()
                .filter(each -> each.serves() && pod.accepts(each.restores()))
                .toList();
        if (!serving.isEmpty()) {
            guide = serving.get(Math.floorMod(surveys++, serving.size())); // one may name a deposed leader
            return 0;
        }
        List<String> objections = new ArrayList<>();
        if (overtaken) {
            objections.add("the cluster is ahead of the restored data, and those writes would be lost."
                    + " To go on, start the other pods without the restore. Or scale to 0 and restore under a new id");
        }
        silent.forEach((name, why) -> objections.add(name + " does not answer (" + why + ")"));
        reports.forEach((name, report) -> objection(report).ifPresent(why -> objections.add(name + " " + why)));
        int needed = 1
                + holders.stream()
                        .mapToInt(url -> pod.ordinalAt(List.of(url)))
                        .max()
                        .orElse(0);
        if (needed > scale.replicas() && silent.containsKey(pod.name(needed - 1)))
            objections.add(pod.name(needed - 1) + " had data. Scale up to " + needed);
        return objections.isEmpty() ? beginCluster(reports.values()) : waiting.pause(String.join("; ", objections));
    }

    /**
     * A restore that is set without a stop reaches one pod while the others go on. One that stays set runs again on a
     * new volume.
     */
    private boolean isOvertaken(Collection<PodReport> others) throws IOException {
        String id = pod.restoreId();
        boolean wentOn = others.stream()
                .anyMatch(each -> each.serves()
                        || (each.holds() != Holds.RESTORED_DATA
                                && each.restores().contains(id)));
        if (wentOn && !restoreIds.isOvertaken()) restoreIds.markOvertaken();
        return restoreIds.isOvertaken();
    }

    /** Why another pod, which does not serve, keeps this one from beginning a cluster. */
    private Optional<String> objection(PodReport other) {
        boolean superseded = !pod.accepts(other.restores());
        return switch (other.holds()) {
            case NOTHING -> Optional.empty();
            case MEMBER ->
                Optional.of(
                        superseded
                                ? "runs without the restore " + pod.restoreId() + ": scale to 0, and then up again"
                                : "has data, but no leader. If the quorum is lost for good, restore from it or from a"
                                        + " backup");
            case OLD_DATA, RESTORED_DATA ->
                superseded
                        ? Optional.empty()
                        : Optional.of(
                                own.holds() == Holds.RESTORED_DATA
                                        ? "has data of the same restore: scale to 0, and restore under a new id"
                                        : "has data, and waits too");
        };
    }

    /** No other pod has a claim to the cluster. */
    private long beginCluster(Collection<PodReport> others) throws IOException {
        if (own.holds() == Holds.RESTORED_DATA) {
            file.delete();
            restoreIds.confirm(
                    others.stream().flatMap(each -> each.restores().stream()).toList());
            LOG.atInfo().addKeyValue("restore-ids", own.restores()).log("all pods wait; starting on the restored data");
        } else if (!pod.accepts(own.restores())) {
            return waiting.pause(
                    "no pod has the data of the restore " + pod.restoreId() + ": see the init containers' logs."
                            + " If there are none, set its moment again, or remove the id");
        } else if (own.holds() != Holds.NOTHING) {
            return waiting.pause(loss.evidence() + ", and no other pod has data: restore from a backup");
        } else if (pod.ordinal() != 0) {
            return waiting.pause("all pods are empty, and " + pod.name(0) + " has not founded the cluster yet");
        } else if (disk.exists(setup.storage().dataDir().resolve(DataLayout.RESTORE_WORK))) {
            return waiting.pause("a restore is unfinished here: set it again. To begin empty instead, run: "
                    + DataPart.RESTORE_WORK.command(setup.storage().dataDir()));
        } else {
            found();
        }
        done = true;
        return 0;
    }

    /** The ids are random, so that no volume of an earlier cluster passes for one of this. */
    private void found() throws IOException {
        LOG.info("all pods are empty; founding a cluster");
        file.delete();
        oldData.putAside(); // a log without entries
        List<String> urls = List.of(pod.peerUrl());
        long id = MemberIds.member(urls, proof.nonce());
        Member self = new Member(id, urls, false, pod.name(0), List.of());
        identity = new NewIdentity(id, MemberIds.cluster(List.of(id)), List.of(self), List.of());
    }

    private void askLeader(PodReport serving, Consumer<Placement.Step> then) {
        boolean foreign = loss.clusterId() != 0 && loss.clusterId() != serving.clusterId();
        long lost = foreign ? Loss.UNKNOWN : loss.memberId();
        new MembershipRequest.Replace(
                        pod.name(pod.ordinal()),
                        List.of(pod.peerUrl()),
                        SemVer.SERVER,
                        lost,
                        replaces,
                        false,
                        proof.nonce())
                .send(
                        calls,
                        serving.leader(),
                        serving.clusterId(),
                        2 * setup.timing().requestTimeoutNanos(),
                        response -> then.accept(() -> onResponse(serving, MembershipResponse.in(response))));
    }

    private long onResponse(PodReport serving, MembershipResponse answer) throws StartError, IOException {
        Response decision = answer.decision();
        if (decision.kind() == Kind.READY) {
            replaces = decision.id();
            return 0;
        }
        guide = null;
        if (decision.kind() != Kind.GRANTED)
            return waiting.pause("the leader does not admit it: " + decision.reason());
        note();
        oldData.putAside();
        restoreIds.adopt(serving.restores());
        identity = new NewIdentity(decision.id(), serving.clusterId(), List.of(), answer.members());
        done = true;
        return 0;
    }

    private void note() throws StartError, IOException {
        file.write(new RejoinFile.Note(
                new Loss(loss.clusterId(), loss.memberId(), List.copyOf(holders), loss.evidence()), 0));
    }

    @Override
    public boolean isDone() {
        return done;
    }

    @Override
    public @Nullable NewIdentity identity() {
        return identity;
    }

    @Override
    public String waitsFor() {
        return waiting.text();
    }

    @Override
    public HttpHandler peerPort() {
        return HttpRoutes.builder(proof).exact(PodReport.PATH, own::send).build();
    }
}
