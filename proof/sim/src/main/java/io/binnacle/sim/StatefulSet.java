package io.binnacle.sim;

import io.binnacle.base.Check;
import io.binnacle.base.json.JsonObject;
import io.binnacle.io.MemberFiles;
import io.binnacle.io.RestoreIds;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.autopilot.membership.MembershipRoute;
import io.binnacle.member.safety.autopilot.membership.Scale;
import io.binnacle.member.safety.autopilot.membership.ScaleWatch;
import io.binnacle.member.state.config.Pod;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.PodController.Template;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Simulated pods with their controller and kubelets, and an API server and a name service that lag. It fails as soon as
 * two clusters serve, or a copy of a volume starts its member.
 */
abstract class StatefulSet {
    static final long SECOND = 1_000_000_000L;
    static final int PODS = 5;
    private static final long STEP_NANOS = SECOND / 4;
    /** A cluster that is not whole so long after the last event needs a person. */
    private static final long SETTLE_NANOS_MAX = 90 * SECOND;
    /** Longer than a leaver waits. */
    private static final long PULL_NANOS = ScaleWatch.LEAVE_NANOS + 5 * SECOND;

    private static final Pattern COPY_WAITS =
            Pattern.compile("is a copy|leaves this pod out|cannot read the StatefulSet");

    /** A pod whose process has started, with the time from which its name resolves. */
    private record Running(String url, long resolvesAt) {}

    final World world;
    final SplittableRandom random;
    /** The machines of the ordinals from 0 on. */
    final List<Host> hosts = new ArrayList<>();

    final List<Host> copies = new ArrayList<>();

    /** The ordinals that no node has room for. */
    final Set<Integer> pending = new HashSet<>();

    int replicas;
    long apiDownUntil;
    long namesDownUntil;
    boolean losesJoinRequests;

    /** Whether a new template replaces the pods. Otherwise it holds for those that are created from now on. */
    boolean rolls;
    /** Whether a volume outlasts its pod. */
    boolean persistent = true;
    /** One start in so many is late, as after pulling an image. */
    int startsPerPull = Integer.MAX_VALUE;
    /** Whether a known limit is being played, under which a second cluster may serve. The client avoids that one. */
    boolean maySplit;

    // The template.
    String scheme = "http";

    String restoreId = "";
    boolean hasMoment = true;
    String namespace = "shop";
    String password = "";
    boolean mayFound = true;
    int image;

    private final PeerNet net;
    private final PodController controller = new PodController();
    /** When the kubelet starts each pod that it has seen. */
    private final Map<Host, Long> startsAt = new HashMap<>();

    private final Map<Host, Running> running = new HashMap<>();

    /** The pods that have had their signal, each with whether its process has ended its wait. */
    private final Map<Host, BooleanSupplier> stopping = new HashMap<>();

    private @Nullable Backup backup;
    private long clusterId;
    private long lastEventAt;

    StatefulSet(World world, PeerNet net) {
        this.world = world;
        this.net = net;
        this.random = world.stream("stateful-set");
        net.overrides.response = (urls, path) -> losesJoinRequests && path.equals(MembershipRoute.PATH)
                ? new PeerAnswer.Failed("connection reset")
                : lookUp(urls, path);
        net.overrides.drops = message -> isCutOff(message.from(), message.to());
    }

    /** Makes a machine whose autopilot is in mode {@code full}. */
    abstract Host newHost();

    /** Starts a pod's process. */
    abstract void start(Host host, Pod pod);

    /** The link of a person, who is root. */
    abstract ClientLink link(Host host);

    /** Called when the pods are gone, and a cluster that is restored from this backup is to follow. */
    abstract void restores(Backup from);

    /** Makes the machines, and starts Kubernetes. */
    final void install() {
        while (hosts.size() < PODS) hosts.add(newPod());
        world.after(STEP_NANOS, this::step);
    }

    private Host newPod() {
        Host host = newHost();
        host.raisesAlarms(false);
        host.scale = this::readScale;
        return host;
    }

    Host pod(int ordinal) {
        return hosts.get(ordinal);
    }

    private int ordinal(Host host) {
        return hosts.indexOf(host);
    }

    private Template template(String in) {
        return new Template(scheme, in, password, restoreId, hasMoment && !restoreId.isEmpty(), mayFound, image);
    }

    long now() {
        return world.now();
    }

    void note(String event) {
        lastEventAt = now();
        world.note(event);
    }

    private void readScale(Consumer<Scale> then) {
        Optional<String> next = rolls ? Optional.of(template(namespace).pod(0).peerUrl()) : Optional.empty();
        Scale read = now() < apiDownUntil
                ? new Scale.Unknown("connection refused")
                : new Scale.Known(replicas, controller.pods().size(), ready().size(), next, persistent);
        world.after(random.nextLong(random.nextInt(8) == 0 ? 3 * SECOND : SECOND / 50), () -> then.accept(read));
    }

    /** A name that is not up to date leads nowhere, or to an empty pod of another StatefulSet. */
    private @Nullable PeerAnswer lookUp(List<String> urls, String path) {
        if (now() >= namesDownUntil && hosts.stream().anyMatch(host -> resolves(host) && urls.contains(url(host))))
            return null;
        if (!path.equals("/binnacle/pod") || random.nextBoolean()) return new PeerAnswer.Failed("no such host");
        JsonObject other = new JsonObject()
                .put("peerURL", "http://other-0:2380")
                .put("holds", "NOTHING")
                .put("cluster", "0");
        return new PeerAnswer.Answered(200, Metadata.EMPTY, other.toBytes());
    }

    private boolean resolves(Host host) {
        Running pod = running.get(host);
        return pod != null && now() >= pod.resolvesAt();
    }

    private String url(Host host) {
        return Check.present(running.get(host)).url();
    }

    /** Raft's messages get through once either side can dial the other. */
    private boolean isCutOff(long from, long to) {
        Host sender = hostOf(from);
        Host receiver = hostOf(to);
        return sender != null && receiver != null && !dials(sender, receiver) && !dials(receiver, sender);
    }

    private @Nullable Host hostOf(long id) {
        for (Host host : hosts) {
            if (host.life() != null && host.member().id() == id) return host;
        }
        return null;
    }

    /** A member dials the URL that it lists, and needs a certificate if that has TLS. */
    private boolean dials(Host from, Host to) {
        List<String> listed =
                from.member().raft().filter().peers().get(to.member().id());
        return resolves(to) && (listed == null || listed.contains(url(to))) && (hasTls(from) || !hasTls(to));
    }

    private boolean hasTls(Host host) {
        return url(host).startsWith("https");
    }

    void scale(int count) {
        note("scale to " + count);
        replicas = count;
    }

    /** Deletes a pod with its grace period. */
    void delete(Host host) {
        controller.delete(ordinal(host));
        signal(host);
    }

    private void signal(Host host) {
        if (!controller.isTerminating(ordinal(host)) || stopping.containsKey(host)) return;
        note("signal etcd-" + ordinal(host));
        Life life = host.life();
        Future<Void> left = life == null ? CompletableFuture.completedFuture(null) : life.leave();
        long deadline = now() + ScaleWatch.LEAVE_NANOS;
        stopping.put(host, () -> left.isDone() || host.life() != life || now() >= deadline);
    }

    /** Deletes a pod at once. */
    void kill(Host host) {
        note("end etcd-" + ordinal(host));
        host.kill(random.nextBoolean());
        controller.ended(ordinal(host));
        startsAt.remove(host);
        running.remove(host);
        stopping.remove(host);
    }

    void loseVolume(Host host) {
        kill(host);
        note("and its volume");
        host.replaceDisk();
    }

    /** Starts pods in another namespace, on copies of the volumes of those that are ready. */
    void copyVolumes() {
        note("copy the volumes");
        for (Host original : ready()) {
            Host copy = newPod();
            copy.replaceDisk(original.image());
            copy.disk().processCrash();
            if (random.nextBoolean()) copy.disk().renewFiles();
            copies.add(copy);
            start(copy, template("drill").pod(ordinal(original)));
        }
    }

    /** Backs up now, goes on for a while, scales to 0, and sets a restore of that backup. */
    void restore(String id) {
        backup = null;
        save();
        until("a backup is saved", () -> backup != null);
        pass(2 * SECOND);
        giveUpCluster();
        restores(Check.present(backup));
        note("restore " + id);
        restoreId = id;
        hasMoment = true;
    }

    private void save() {
        Host host = hosts.get(random.nextInt(replicas));
        Backup.save(world, host, link(host), saved -> backup = saved, this::save);
    }

    /** Such a volume needs the restore's id to stay set: without it, only ordinal 0 could tell that it is outdated. */
    boolean hasVolumeFromBeforeTheRestore() throws IOException {
        for (Host host : hosts) {
            if (host.disk().exists(Host.LOG)
                    && !new RestoreIds(host.disk(), Host.DATA).read().contains(restoreId)) return true;
        }
        return false;
    }

    /** Scales to 0, and waits until the pods are gone. */
    void pause() {
        scale(0);
        until("the pods are gone", controller.pods()::isEmpty);
        pass(SECOND);
    }

    /** Pauses, after which another cluster may serve. */
    void giveUpCluster() {
        pause();
        clusterId = 0;
    }

    void pass(long nanos) {
        world.runUntil(now() + nanos);
    }

    private void until(String what, BooleanSupplier condition) {
        expect(world.runUntil(condition, STEP_NANOS, now() + SETTLE_NANOS_MAX), what);
    }

    /** Fails with what the pods say, unless the condition holds. */
    void expect(boolean holds, String what) {
        if (!holds) throw new Violation("pods", "expected that " + what + "; the pods say " + waits());
    }

    private void step() {
        world.after(STEP_NANOS, this::step);
        if (now() >= apiDownUntil && random.nextBoolean())
            controller.sync(replicas, template(namespace), rolls, ordinal -> isReady(pod(ordinal)));
        try {
            for (Host host : hosts) runKubelet(host);
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        expect(copies.stream().allMatch(copy -> copy.life() == null), "no copy runs");
        if (clusterId == 0 && !ready().isEmpty())
            clusterId = ready().getFirst().member().clusterId();
        expect(maySplit || serving().equals(ready()), "only one cluster serves");
        net.overrides.certified = serving().stream().allMatch(this::hasTls);
    }

    /** Whether a process is of the first cluster that has served. */
    public boolean isOfTheCluster(Life life) {
        return life.member().clusterId() == clusterId;
    }

    /** The ready pods of that cluster. */
    List<Host> serving() {
        return ready().stream()
                .filter(host -> host.member().clusterId() == clusterId)
                .toList();
    }

    private void runKubelet(Host host) throws IOException {
        boolean exited = running.containsKey(host) && !host.isUp();
        if (exited || stopping.getOrDefault(host, () -> false).getAsBoolean()) kill(host);
        Template made = controller.pods().get(ordinal(host));
        if (made == null || now() < apiDownUntil || random.nextInt(3) != 0) return;
        if (controller.isTerminating(ordinal(host))) {
            signal(host);
        } else if (!running.containsKey(host) && !pending.contains(ordinal(host))) {
            long at =
                    startsAt.computeIfAbsent(host, _ -> now() + (random.nextInt(startsPerPull) == 0 ? PULL_NANOS : 0));
            if (now() >= at) runContainers(host, made);
        }
    }

    private void runContainers(Host host, Template made) throws IOException {
        Pod pod = made.pod(ordinal(host));
        note("start " + pod.peerUrl());
        long lagNanos = random.nextLong(random.nextInt(8) == 0 ? 30 * SECOND : 2 * SECOND);
        running.put(host, new Running(pod.peerUrl(), Math.max(now(), namesDownUntil) + lagNanos));
        if (!persistent) host.replaceDisk();
        if (pod.ordinal() == 0 && made.hasMoment()) runInitContainer(host, made.restoreId());
        host.rootPassword = made.password();
        start(host, pod);
    }

    private void runInitContainer(Host host, String id) throws IOException {
        host.disk().faults(_ -> null);
        if (new RestoreIds(host.disk(), Host.DATA).read().contains(id)) return;
        Path old = new MemberFiles(host.disk(), Host.DATA, null).setAside(Instant.EPOCH);
        Check.present(backup).restore(host.disk(), "etcd-0", Map.of("etcd-0", List.of(url(host))), "at " + now(), 1);
        new RestoreIds(host.disk(), old == null ? Host.DATA : old).stage(id, "--latest", Host.DATA);
    }

    /** The pods that would pass their readiness probe, as far as they can tell. */
    List<Host> ready() {
        return hosts.stream().filter(this::isReady).toList();
    }

    private boolean isReady(Host host) {
        return host.votes() && host.member().raft().leadership().leader() != 0;
    }

    /** Waits for the voters to be the pods, and returns whether they are. {@code meanwhile} runs every second. */
    boolean settles(Runnable meanwhile) {
        int calm = 0; // a reading of the replicas may still be under way
        for (lastEventAt = now(); now() - lastEventAt < SETTLE_NANOS_MAX && calm < 5; pass(SECOND)) {
            meanwhile.run();
            boolean whole = controller.pods().size() == replicas
                    && hosts.stream().limit(replicas).allMatch(this::isInPlace);
            calm = whole ? calm + 1 : 0;
        }
        return calm == 5;
    }

    private boolean isInPlace(Host host) {
        if (!isReady(host) || !resolves(host) || controller.isTerminating(ordinal(host))) return false;
        if (rolls && !template(namespace).equals(controller.pods().get(ordinal(host)))) return false;
        return serving().contains(host) && host.member().membership().members().size() == replicas;
    }

    /** Fails unless it settles. */
    void expectWhole() {
        expect(settles(() -> {}), "the voters are the pods");
        expectService();
    }

    /** Fails unless a pod serves, and the copies say why they stay out. */
    void expectService() {
        expect(!serving().isEmpty(), "a pod serves");
        for (Host copy : copies) {
            expect(COPY_WAITS.matcher(copy.waitsFor()).find(), "a copy says more than '" + copy.waitsFor() + "'");
        }
    }

    List<String> waits() {
        return hosts.stream().map(Host::waitsFor).toList();
    }
}
