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
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
 * writes through the Service all the time. It fails as soon as a process exits, or two clusters serve.
 */
final class StatefulSet {
    static final int PODS = 5;
    private static final Path DATA = Path.of("/d/data");
    private static final long STEP_NANOS = SECOND / 4;
    private static final long SETTLE_NANOS_MAX = 120 * SECOND;

    final Script script;
    final SplittableRandom random;
    final List<String> events = new ArrayList<>();

    /** The ordinals that no node has room for. */
    final Set<Integer> pending = new HashSet<>();

    int replicas;
    long apiDownUntil;
    long namesDownUntil;
    boolean losesJoinRequests;

    /** These three hold for the pods that start from now on. */
    String scheme = "http";

    String restoreId = "";
    boolean hasMoment = true;

    private final Set<String> acknowledged = new TreeSet<>();

    /** The pods that exist, each with the time from which its name resolves. */
    private final Map<Host, Long> pods = new HashMap<>();

    /** The pods that have had their signal, each with whether its process has ended its wait. */
    private final Map<Host, BooleanSupplier> stopping = new HashMap<>();

    private @Nullable Path backups;
    private long clusterId;
    private int writes;

    StatefulSet(long seed) throws IOException {

        this.random = new SplittableRandom(seed);
        this.script = new Script(seed, 0, random.nextBoolean() ? 10_000 : random.nextInt(10, 40));
        for (int ordinal = 0; ordinal < PODS; ordinal++) {
            Host host = script.newHost();
            host.bounds(Bounds.WIDE);
            host.raisesAlarms(false);
            host.autopilot(new AutopilotSettings(Mode.FULL, AutopilotSettings.DEFAULT.patienceNanos()));
            host.scale(this::readScale);
            script.names.put(host, "etcd-" + ordinal);
        }
        script.net.overrides.response = (urls, path) -> losesJoinRequests && path.equals(MembershipRoute.PATH)
                ? new PeerAnswer.Failed("connection reset")
                : lookUp(urls, path);
        script.net.overrides.drops = message -> isUnnamed(message.from()) && isUnnamed(message.to());
    }

    Host pod(int ordinal) {
        return script.host(ordinal + 1);
    }

    private String url(Host host) {
        return scheme + "://etcd-" + (host.number() - 1) + ".peers:2380";
    }

    long now() {
        return script.world.now();
    }

    void note(String event) {
        events.add("%.1f s: %s".formatted((double) now() / SECOND, event));
    }

    private void readScale(Consumer<Scale> then) {
        Scale read =
                now() < apiDownUntil ? new Scale.Unknown("connection refused") : new Scale.Known(replicas, pods.size());
        script.world.after(random.nextLong(random.nextInt(8) == 0 ? 3 * SECOND : SECOND / 50), () -> then.accept(read));
    }

    /** A name that is not up to date leads nowhere, or to an empty pod of another StatefulSet. */
    private @Nullable PeerAnswer lookUp(List<String> urls, String path) {
        if (now() >= namesDownUntil
                && script.hosts.stream().anyMatch(host -> urls.contains(url(host)) && resolves(host))) return null;
        if (!path.equals("/binnacle/pod") || random.nextBoolean()) return new PeerAnswer.Failed("no such host");
        JsonObject other = new JsonObject()
                .put("peerURL", "http://other-0:2380")
                .put("holds", "NOTHING")
                .put("cluster", "0");
        return new PeerAnswer.Answered(200, Metadata.EMPTY, other.toBytes());
    }

    private boolean resolves(Host host) {
        return now() >= pods.getOrDefault(host, Long.MAX_VALUE);
    }

    /** Raft's messages get through once either side can dial the other. */
    private boolean isUnnamed(long id) {
        return script.hosts.stream()
                .anyMatch(host -> !resolves(host)
                        && host.life() != null
                        && script.member(host).id() == id);
    }

    void scale(int count) {
        note("scale to " + count);
        replicas = count;
    }

    /** Deletes a pod with its grace period. */
    void delete(Host host) {
        if (!pods.containsKey(host) || stopping.containsKey(host)) return;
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
        pods.remove(host);
        stopping.remove(host);
    }

    void loseVolume(Host host) throws IOException {
        kill(host);
        note("and its volume");
        host.replaceDisk();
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

    /** Scales to 0, after which another cluster may serve. */
    void giveUpCluster() throws IOException {
        scale(0);
        while (!pods.isEmpty()) pass(SECOND);
        pass(SECOND);
        script.forkHistory();
        acknowledged.clear();
        clusterId = 0;
    }

    void pass(long nanos) throws IOException {
        for (long left = nanos; left > 0; left -= STEP_NANOS) {
            script.run(Math.min(left, STEP_NANOS));
            for (Host host : script.hosts) control(host);
            List<Host> ready = ready();
            for (Host host : ready) {
                if (clusterId == 0) clusterId = script.member(host).clusterId();
                assertThat(script.member(host).clusterId())
                        .as("the cluster of %s", url(host))
                        .isEqualTo(clusterId);
            }
            if (!ready.isEmpty() && random.nextBoolean()) write(ready.get(random.nextInt(ready.size())));
        }
    }

    private void write(Host through) {
        String key = "/app/" + writes++;
        var put = script.api.sendPut(through, key, "", SECOND / 2);
        script.world.after(SECOND / 2, () -> {
            if (put.answer instanceof Rpc.Answered) acknowledged.add(key);
        });
    }

    /** One turn of the kubelet and, if it gets to it, of the controller. */
    private void control(Host host) throws IOException {
        int ordinal = host.number() - 1;
        Throwable death = script.deaths.remove(host);
        if (death != null && !lostPower(death)) throw new AssertionError(url(host) + " has exited", death);
        if (death != null || stopping.getOrDefault(host, () -> false).getAsBoolean()) kill(host);
        if (now() < apiDownUntil || random.nextInt(4) != 0) return;
        if (ordinal >= replicas) {
            delete(host);
        } else if (!pods.containsKey(host) && !pending.contains(ordinal)) {
            pods.put(
                    host,
                    Math.max(now(), namesDownUntil)
                            + random.nextLong(random.nextInt(8) == 0 ? 30 * SECOND : 2 * SECOND));
            if (ordinal == 0) runInitContainer(host);
            Pod pod = new Pod("etcd", ordinal, url(host), restoreId);
            script.start(
                    host, new MemberSetup.Cluster(List.of(url(host)), Map.of(), "etcd-cluster", false, 1, false, pod));
        }
    }

    private static boolean lostPower(@Nullable Throwable why) {
        return why != null && (why instanceof PowerLost || lostPower(why.getCause()));
    }

    private void runInitContainer(Host host) throws IOException {
        if (restoreId.isEmpty() || !hasMoment) return;
        host.disk().faults(_ -> null);
        if (new RestoreIds(host.disk(), DATA).read().contains(restoreId)) return;
        Path old = new MemberFiles(host.disk(), DATA, null).setAside(Instant.EPOCH);
        Restores.restore(
                Check.present(backups), host, "etcd-0", url(host), List.of("etcd-0=" + url(host)), 0, "at " + now());
        new RestoreIds(host.disk(), old == null ? DATA : old).stage(restoreId, DATA);
    }

    /** The pods that would pass their readiness probe, as far as they can tell. */
    List<Host> ready() {
        return script.hosts.stream()
                .filter(host ->
                        host.votes() && script.member(host).raft().leadership().leader() != 0)
                .toList();
    }

    /** Waits for the voters to be the pods, and returns whether they are. */
    boolean settles() throws IOException {
        int calm = 0; // a reading of the replicas may still be under way
        for (long end = now() + SETTLE_NANOS_MAX; now() < end && calm < 5; pass(SECOND)) {
            boolean whole = ready().equals(script.hosts.subList(0, replicas))
                    && pods.size() == replicas
                    && stopping.isEmpty()
                    && ready().stream()
                            .allMatch(host -> resolves(host)
                                    && script.member(host)
                                                    .membership()
                                                    .members()
                                                    .size()
                                            == replicas);
            calm = whole ? calm + 1 : 0;
        }
        return calm == 5;
    }

    /** Asserts that it settles, and that all pods hold the same keys, with every acknowledged one. */
    void expectWhole() throws IOException {
        assertThat(settles())
                .as("the voters are the pods; they say %s", waits())
                .isTrue();
        script.run(SECOND);
        long revision = script.put(pod(0), "now", "");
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
