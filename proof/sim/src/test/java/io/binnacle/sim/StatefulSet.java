package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Check;
import io.binnacle.base.json.JsonObject;
import io.binnacle.io.DataLayout;
import io.binnacle.io.MemberFiles;
import io.binnacle.io.RestoreIds;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.member.apply.Member;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.member.autopilot.membership.MembershipRoute;
import io.binnacle.member.autopilot.membership.Scale;
import io.binnacle.member.autopilot.membership.ScaleWatch;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.member.setup.Pod;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.PodController.Template;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.User;
import java.io.IOException;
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
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Simulated pods with their controller and kubelets, an API server and a name service that lag, and a client that
 * writes through the Service all the time. It fails as soon as a process exits, two clusters serve, or a
 * copy of a volume starts its member.
 */
final class StatefulSet {
    static final int PODS = 5;
    private static final Path DATA = Path.of("/d/data");
    private static final long STEP_NANOS = SECOND / 4;
    /** A cluster that is not whole so long after the last event needs a person. */
    private static final long SETTLE_NANOS_MAX = 90 * SECOND;
    /** Longer than a leaver waits. */
    private static final long PULL_NANOS = ScaleWatch.LEAVE_NANOS + 5 * SECOND;

    /** A pod whose process has started, with the time from which its name resolves. */
    private record Running(String url, long resolvesAt) {}

    final Script script;
    final SplittableRandom random;
    final List<String> events = new ArrayList<>();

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

    private final Set<String> acknowledged = new TreeSet<>();

    private final PodController controller = new PodController();
    /** When the kubelet starts each pod that it has seen. */
    private final Map<Host, Long> startsAt = new HashMap<>();

    private final Map<Host, Running> running = new HashMap<>();
    private final List<Host> copies = new ArrayList<>();

    /** The pods that have had their signal, each with whether its process has ended its wait. */
    private final Map<Host, BooleanSupplier> stopping = new HashMap<>();

    private @Nullable Path backups;
    private long clusterId;
    private int writes;
    private long lastEventAt;

    StatefulSet(long seed) throws IOException {

        this.random = new SplittableRandom(seed);
        this.script = new Script(seed, 0, random.nextBoolean() ? 10_000 : random.nextInt(10, 40));
        script.actAs(User.ROOT);
        for (int ordinal = 0; ordinal < PODS; ordinal++) prepare(script.newHost(), ordinal);
        script.net.overrides.response = (urls, path) -> losesJoinRequests && path.equals(MembershipRoute.PATH)
                ? new PeerAnswer.Failed("connection reset")
                : lookUp(urls, path);
        script.net.overrides.drops = message -> isCutOff(message.from(), message.to());
    }

    private void prepare(Host host, int ordinal) {
        host.bounds(Bounds.WIDE);
        host.raisesAlarms(false);
        host.autopilot(new AutopilotSettings(Mode.FULL, AutopilotSettings.DEFAULT.patienceNanos()));
        host.scale(this::readScale);
        script.names.put(host, "etcd-" + ordinal);
    }

    Host pod(int ordinal) {
        return script.host(ordinal + 1);
    }

    private static int ordinal(Host host) {
        return host.number() - 1;
    }

    private Template template(String in) {
        return new Template(scheme, in, password, restoreId, hasMoment && !restoreId.isEmpty(), mayFound, image);
    }

    long now() {
        return script.world.now();
    }

    void note(String event) {
        lastEventAt = now();
        events.add("%.1f s: %s".formatted((double) now() / SECOND, event));
    }

    private void readScale(Consumer<Scale> then) {
        Optional<String> next = rolls ? Optional.of(template(namespace).pod(0).peerUrl()) : Optional.empty();
        Scale read = now() < apiDownUntil
                ? new Scale.Unknown("connection refused")
                : new Scale.Known(replicas, controller.pods().size(), ready().size(), next);
        script.world.after(random.nextLong(random.nextInt(8) == 0 ? 3 * SECOND : SECOND / 50), () -> then.accept(read));
    }

    /** A name that is not up to date leads nowhere, or to an empty pod of another StatefulSet. */
    private @Nullable PeerAnswer lookUp(List<String> urls, String path) {
        if (now() >= namesDownUntil
                && script.hosts.stream().anyMatch(host -> resolves(host) && urls.contains(url(host)))) return null;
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
        for (Host host : script.hosts) {
            if (host.life() != null && script.member(host).id() == id) return host;
        }
        return null;
    }

    /** A member dials the URL that it lists, and needs a certificate if that has TLS. */
    private boolean dials(Host from, Host to) {
        List<String> listed = script.member(from)
                .raft()
                .admission()
                .peers()
                .get(script.member(to).id());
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
        note("signal " + script.names.get(host));
        Life life = host.life();
        Future<Void> left = life == null ? CompletableFuture.completedFuture(null) : life.leave();
        long deadline = now() + ScaleWatch.LEAVE_NANOS;
        stopping.put(host, () -> left.isDone() || host.life() != life || now() >= deadline);
    }

    /** Deletes a pod at once. */
    void kill(Host host) {
        note("end " + script.names.get(host));
        host.kill(random.nextBoolean());
        controller.ended(ordinal(host));
        startsAt.remove(host);
        running.remove(host);
        stopping.remove(host);
    }

    void loseVolume(Host host) throws IOException {
        kill(host);
        note("and its volume");
        host.replaceDisk();
    }

    /** Starts pods in another namespace, on copies of the volumes of those that are ready. */
    void copyVolumes() throws IOException {
        note("copy the volumes");
        for (Host original : ready()) {
            Host copy = new Host(script.world, PODS + 1 + copies.size(), script.net, script);
            prepare(copy, ordinal(original));
            copy.replaceDisk(original.image());
            copy.disk().processCrash();
            if (random.nextBoolean()) copy.disk().renewFiles();
            copies.add(copy);
            start(copy, template("drill").pod(ordinal(original)));
        }
    }

    /** Backs up now, goes on for a while, scales to 0, and sets a restore of that backup. */
    void restore(String id, Path temp) throws IOException {
        backups = temp;
        Set<String> saved = Set.copyOf(acknowledged);
        Restores.saveWhileWriting(temp, script);
        pass(2 * SECOND);
        giveUpCluster();
        acknowledged.addAll(saved);
        note("restore " + id);
        restoreId = id;
        hasMoment = true;
    }

    /** Such a volume needs the restore's id to stay set: without it, only ordinal 0 could tell that it is outdated. */
    boolean hasVolumeFromBeforeTheRestore() throws IOException {
        for (Host host : script.hosts) {
            if (host.disk().exists(DATA.resolve(DataLayout.WAL))
                    && !new RestoreIds(host.disk(), DATA).read().contains(restoreId)) return true;
        }
        return false;
    }

    /** Scales to 0, and waits until the pods are gone. */
    void pause() throws IOException {
        scale(0);
        while (!controller.pods().isEmpty()) pass(SECOND);
        pass(SECOND);
    }

    /** Pauses, after which another cluster may serve. */
    void giveUpCluster() throws IOException {
        pause();
        script.forkHistory();
        acknowledged.clear();
        clusterId = 0;
    }

    void pass(long nanos) throws IOException {
        for (long left = nanos; left > 0; left -= STEP_NANOS) {
            script.run(Math.min(left, STEP_NANOS));
            if (now() >= apiDownUntil && random.nextBoolean())
                controller.sync(replicas, template(namespace), rolls, ordinal -> isReady(pod(ordinal)));
            for (Host host : script.hosts) runKubelet(host);
            if (copies.stream().anyMatch(copy -> copy.life() != null)) throw new AssertionError("a copy runs");
            List<Host> ready = ready().stream().filter(this::isOfTheCluster).toList();
            script.net.certificates(ready.stream().allMatch(this::hasTls));
            if (!ready.isEmpty() && random.nextBoolean()) write(ready.get(random.nextInt(ready.size())));
        }
    }

    private boolean isOfTheCluster(Host host) {
        long id = script.member(host).clusterId();
        if (clusterId == 0) clusterId = id;
        if (id != clusterId && !maySplit) throw new AssertionError("the cluster of " + url(host) + " is a second one");
        return id == clusterId;
    }

    private void write(Host through) {
        String key = "/app/" + writes++;
        var put = script.api.sendPut(through, key, "", SECOND / 2);
        script.world.after(SECOND / 2, () -> {
            if (put.answer instanceof Rpc.Answered) acknowledged.add(key);
        });
    }

    private void runKubelet(Host host) throws IOException {
        Throwable death = script.deaths.remove(host);
        if (death != null && !lostPower(death)) throw new AssertionError(url(host) + " has exited", death);
        if (death != null || stopping.getOrDefault(host, () -> false).getAsBoolean()) kill(host);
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
        host.rootPassword(made.password());
        start(host, pod);
    }

    private void start(Host host, Pod pod) {
        script.start(
                host, new MemberSetup.Cluster(List.of(pod.peerUrl()), Map.of(), "etcd-cluster", false, 1, false, pod));
    }

    private static boolean lostPower(@Nullable Throwable why) {
        return why != null && (why instanceof PowerLost || lostPower(why.getCause()));
    }

    private void runInitContainer(Host host, String id) throws IOException {
        host.disk().faults(_ -> null);
        if (new RestoreIds(host.disk(), DATA).read().contains(id)) return;
        Path old = new MemberFiles(host.disk(), DATA, null).setAside(Instant.EPOCH);
        Restores.restore(
                Check.present(backups), host, "etcd-0", url(host), List.of("etcd-0=" + url(host)), 0, "at " + now());
        new RestoreIds(host.disk(), old == null ? DATA : old).stage(id, "--latest", DATA);
    }

    /** The pods that would pass their readiness probe, as far as they can tell. */
    List<Host> ready() {
        return script.hosts.stream().filter(this::isReady).toList();
    }

    private boolean isReady(Host host) {
        return host.votes() && script.member(host).raft().leadership().leader() != 0;
    }

    /** Waits for the voters to be the pods, and returns whether they are. {@code meanwhile} runs every second. */
    boolean settles(Runnable meanwhile) throws IOException {
        int calm = 0; // a reading of the replicas may still be under way
        for (lastEventAt = now(); now() - lastEventAt < SETTLE_NANOS_MAX && calm < 5; pass(SECOND)) {
            meanwhile.run();
            boolean whole = controller.pods().size() == replicas
                    && script.hosts.stream().limit(replicas).allMatch(this::isInPlace);
            calm = whole ? calm + 1 : 0;
        }
        return calm == 5;
    }

    private boolean isInPlace(Host host) {
        if (!isReady(host) || !resolves(host) || controller.isTerminating(ordinal(host))) return false;
        if (rolls && !template(namespace).equals(controller.pods().get(ordinal(host)))) return false;
        return isOfTheCluster(host)
                && script.member(host).membership().members().size() == replicas;
    }

    /** Asserts that it settles, and has lost no write. */
    void expectWhole() throws IOException {
        assertThat(settles(() -> {}))
                .as("the voters are the pods; they say %s", waits())
                .isTrue();
        expectAllWrites();
    }

    /** Asserts that the ready pods take a write, and hold the same keys, with every acknowledged one. */
    void expectAllWrites() {
        assertThat(ready()).as("the pods that serve; they say %s", waits()).isNotEmpty();
        script.run(SECOND);
        long revision = script.put(ready().getFirst(), "now", "");
        var held = ready().stream()
                .map(host -> script.api
                        .range(host, ApiCalls.rangeOf("/app/", "/app0").setRevision(revision))
                        .getKvsList())
                .distinct()
                .toList();
        assertThat(held).as("the pods' different keys").hasSize(1);
        Set<String> lost = new TreeSet<>(acknowledged);
        held.getFirst().forEach(pair -> lost.remove(pair.getKey().toStringUtf8()));
        assertThat(lost).as("lost writes").isEmpty();
        assertThat(copies)
                .allSatisfy(copy -> assertThat(copy.waitsFor())
                        .containsAnyOf("is a copy", "leaves this pod out", "cannot read the StatefulSet"));
    }

    /** What was put aside on a pod's volume. */
    List<String> leftovers(Host host) throws IOException {
        return host.disk().list(DATA).stream()
                .filter(name -> name.startsWith(MemberFiles.QUARANTINE))
                .toList();
    }

    List<String> waits() {
        return script.hosts.stream().map(Host::waitsFor).toList();
    }

    List<Long> ids() {
        return script.member(pod(0)).membership().members().stream()
                .map(Member::id)
                .toList();
    }
}
