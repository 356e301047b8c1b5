package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.check.Invariants;
import io.binnacle.sim.check.Loyalty;
import io.binnacle.sim.check.StateCheck;
import io.binnacle.sim.check.WireInvariants;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.client.Caller;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.LifeWatcher;
import io.binnacle.sim.world.Links;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.User;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A simulated cluster in which only the events scripted by a test occur. The per-step invariants are checked as in any
 * simulation. Time is virtual, and waiting advances the world.
 */
final class Script implements LifeWatcher {

    static final long SECOND = 1_000_000_000L;
    static final long MILLI = 1_000_000L;
    private static final long POLL_NANOS = 5 * MILLI;
    private static final long WAIT_NANOS_MAX = 60 * SECOND;

    final World world;
    final PeerNet net;
    final CoreCalls core = new CoreCalls(this);
    final ApiCalls api = new ApiCalls(this);
    final List<Host> hosts = new ArrayList<>();
    /** The reasons processes terminated, by host. */
    final Map<Host, Throwable> deaths = new HashMap<>();

    /** Hosts whose data a test has damaged, so that their state may differ from that of the others. */
    final Set<Host> damaged = new HashSet<>();

    /** The names of the members that are not called after their hosts. */
    final Map<Host, String> names = new HashMap<>();

    /** The peer URLs that do not follow from the host's number. */
    final Map<Host, String> addresses = new HashMap<>();

    /** The {@code --initial-cluster-token} of later starts. */
    String token = "sim";

    /** The quota of the members that start from now on. */
    long quotaBytes = -1;

    /** The timeouts of the members that start from now on. */
    MemberSetup.Timing timing = new MemberSetup.Timing(100 * MILLI, true, 10, true, 7 * SECOND);

    private Links links;
    private final Invariants invariants = new Invariants();
    private final WireInvariants wire = new WireInvariants();
    private final StateCheck states = new StateCheck();
    private final Loyalty loyalty = new Loyalty();
    private MemberSetup.Log log;
    private boolean strict;
    private boolean forked;

    /** Starts a cluster with the given number of members and the given number of entries between snapshots. */
    Script(long seed, int members, long snapshotCount) {
        this(seed, members, snapshotCount, _ -> {});
    }

    /** Starts a cluster on hosts that are prepared first. */
    Script(long seed, int members, long snapshotCount, Consumer<Host> preparation) {
        this(seed);
        keepLog(snapshotCount, 5, 64 << 10);
        found(members, preparation);
    }

    /** A script with no hosts yet, for tests that must act at an exact moment. It checks the condition of a wait after
     * every event, and fails as soon as a process ends for any reason but its member's removal. */
    static Script strict(long seed) {
        Script script = new Script(seed);
        script.strict = true;
        return script;
    }

    private Script(long seed) {
        this.world = new World(seed, null);
        this.net = new PeerNet(world, this);
        this.links = new Links(world, User.NOBODY);
        keepLog(50, 20, 256L << 20);
    }

    /** Sets how much of the log the members keep that start from now on. */
    void keepLog(long snapshotCount, long catchupEntries, long memoryBytesMax) {
        log = new MemberSetup.Log(Host.LOG, snapshotCount, 2, catchupEntries, 2, memoryBytesMax);
    }

    /** Starts the founding members, and returns the leader once they serve. */
    Host found(int members) {
        found(members, _ -> {});
        return leader();
    }

    /** Starts the founding members, and waits until they serve. */
    void found(int members, Consumer<Host> preparation) {
        for (int made = 0; made < members; made++) newHost().bounds = Bounds.WIDE;
        hosts.forEach(preparation);
        hosts.forEach(this::start);
        awaitReady();
    }

    /** Adds a machine with no process. */
    Host newHost() {
        hosts.add(new Host(world, hosts.size() + 1, net, this));
        return hosts.getLast();
    }

    /** Starts a member that has just been added, on a new host. */
    Host join() {
        Host host = newHost();
        start(host, naming(hosts), true);
        return host;
    }

    /** The host with this number, from 1. */
    Host host(int number) {
        return hosts.stream().filter(host -> host.number() == number).findAny().orElseThrow();
    }

    List<Host> others(Host... except) {
        return hosts.stream().filter(host -> !List.of(except).contains(host)).toList();
    }

    List<Host> running() {
        return hosts.stream().filter(host -> host.life() != null).toList();
    }

    /** Starts every host that is down. */
    void startAll() {
        for (Host host : hosts) {
            if (!host.isUp()) start(host);
        }
    }

    void start(Host host) {
        start(host, naming(hosts), false);
    }

    /** The value of {@code --initial-cluster} for these hosts. */
    static Map<String, List<String>> naming(List<Host> named) {
        Map<String, List<String>> cluster = new TreeMap<>();
        for (Host each : named) cluster.put("m" + each.number(), List.of(Setups.peerUrl(each.number())));
        return cluster;
    }

    /** Adds a member on a new host, and waits until it serves. */
    Host grow(boolean learner) {
        run(6 * SECOND); // members must have been connected for five seconds
        api.addMember(leader(), hosts.size() + 1, learner);
        Host host = join();
        awaitReady();
        return host;
    }

    void start(Host host, Map<String, List<String>> cluster, boolean joins) {
        start(host, cluster, joins, false);
    }

    /** Starts a member with {@code --force-new-cluster}. */
    void force(Host host) {
        start(host, Map.of(), false, true);
    }

    private void start(Host host, Map<String, List<String>> cluster, boolean joins, boolean forced) {
        List<String> urls = List.of(addresses.getOrDefault(host, Setups.peerUrl(host.number())));
        start(host, new MemberSetup.Cluster(urls, cluster, token, joins, 1, forced, null));
    }

    void start(Host host, MemberSetup.Cluster cluster) {
        deaths.remove(host);
        host.start(new MemberSetup(
                new MemberSetup.Attributes(
                        names.getOrDefault(host, "m" + host.number()),
                        List.of("http://10.0.0." + host.number() + ":2379"),
                        false),
                cluster,
                timing,
                log,
                new MemberSetup.Storage(Host.DATA, quotaBytes, 50, 1_000_000),
                Setups.APPLY,
                AutopilotSettings.DEFAULT));
    }

    /** Kills a host's process, with or without a power cut, and starts another. */
    void restart(Host host, boolean power) {
        host.kill(power);
        start(host);
    }

    /** Kills a host's process, and empties its disk. */
    void wipe(Host host) {
        host.kill(false);
        host.replaceDisk();
    }

    /** Ends the checks of each step. They assume one history, and a restore begins a second under the same ids. */
    void forkHistory() {
        forked = true;
        damaged.addAll(hosts);
    }

    void awaitReady() {
        until("all members serve", () -> hosts.stream().allMatch(Host::isReady));
    }

    void awaitReady(Host host) {
        until("host " + host.number() + " serves", () -> isReady(host));
    }

    boolean isReady(Host host) {
        return member(host).health().isReady();
    }

    void run(long nanos) {
        world.runUntil(world.now() + nanos);
    }

    void until(String what, BooleanSupplier condition) {
        long deadline = world.now() + WAIT_NANOS_MAX;
        while (!condition.getAsBoolean()) {
            if (world.now() > deadline) throw new AssertionError("it never came to it that " + what);
            if (strict) {
                world.runNext(world.now() + POLL_NANOS);
            } else {
                run(POLL_NANOS);
            }
        }
    }

    /** Waits until a condition holds on every running member. */
    void untilAll(String what, Predicate<LocalMember> condition) {
        until(what, () -> running().stream().map(this::member).allMatch(condition));
    }

    /** Waits until a host's process has ended, and returns why. */
    String end(Host host) {
        until("host " + host.number() + " stops", () -> deaths.containsKey(host));
        return String.valueOf(deaths.get(host));
    }

    LocalMember member(Host host) {
        Life life = host.life();
        if (life == null) throw new AssertionError("host " + host.number() + " is down: " + deaths.get(host));
        return life.member();
    }

    long id(Host host) {
        return member(host).id();
    }

    Leadership leadership(Host host) {
        return member(host).raft().leadership();
    }

    Published published(Host host) {
        return member(host).published();
    }

    List<Member> members(Host host) {
        return member(host).membership().members();
    }

    /**
     * Waits until a running member considers itself the leader, and returns the host of the one with the highest term.
     */
    Host leader() {
        until("somebody leads", () -> leading() != null);
        return Check.present(leading());
    }

    /** Waits for a new leader after the given one has stepped down or been cut off from the others. */
    Host leaderOtherThan(Host old) {
        until("another leads", () -> leading() != null && leading() != old);
        return leader();
    }

    @Nullable
    Host leading() {
        return running().stream()
                .filter(host -> leadership(host).local())
                .max(Comparator.comparingLong(host -> leadership(host).term()))
                .orElse(null);
    }

    /** Transfers leadership to a host. */
    void lead(Host host) {
        if (leader() != host) member(leader()).raft().transferLeadership(id(host));
        until("host " + host.number() + " leads", () -> leading() == host);
    }

    Host follower() {
        return others(leader()).stream()
                .filter(host -> host.life() != null)
                .findFirst()
                .orElseThrow();
    }

    /** Isolates a host from the other members, or reconnects it. */
    void isolate(Host host, boolean cut) {
        net.separate(host, hosts, cut);
    }

    /** Cuts or restores both directions between two hosts. */
    void cut(Host one, Host other, boolean cut) {
        net.separate(one, List.of(other), cut);
    }

    /** Gives the clients a user's certificate. Call it before the first request. */
    void actAs(User user) {
        links = new Links(world, user);
    }

    ClientLink link(int client, Host host) {
        return links.client(client, host);
    }

    /** Sends a request and waits for any outcome. */
    <Q extends Message, T extends Message> Answer<T> ask(Host host, Method<Q, T> method, Q request) {
        Pending<T> pending = send(host, method, request, 8 * SECOND);
        until("there is an answer to " + method.path(), () -> pending.answer != null);
        return pending.get();
    }

    /** Retries a request until it succeeds. */
    <Q extends Message, T extends Message> T must(Host host, Method<Q, T> method, Q request) {
        Answer<T> last = null;
        for (int attempt = 0; attempt < 20; attempt++) {
            last = ask(host, method, request);
            if (last instanceof Answer.Answered<T>(T response)) return response;
            run(SECOND / 4);
        }
        throw new AssertionError(method.path() + " on host " + host.number() + ": " + last);
    }

    /** Sends a request, and does not wait. */
    <Q extends Message, T extends Message> Pending<T> send(
            Host host, Method<Q, T> method, Q request, long timeoutNanos) {
        Pending<T> pending = new Pending<>();
        new Caller(world).unary(host, link(1, host), method, request, timeoutNanos, got -> pending.answer = got);
        return pending;
    }

    /** A response that may not have arrived yet. */
    static final class Pending<T> {
        @Nullable
        Answer<T> answer;

        Answer<T> get() {
            if (answer == null) throw new AssertionError("no answer yet");
            return answer;
        }
    }

    long put(Host host, String key, String value) {
        return put(host, key, value, 0);
    }

    long put(Host host, String key, String value, long lease) {
        PutRequest request =
                ApiCalls.putOf(key, value).toBuilder().setLease(lease).build();
        return must(host, Rpc.put(), request).getHeader().getRevision();
    }

    void puts(Host host, String key, int count) {
        for (int at = 0; at < count; at++) put(host, key, "v" + at);
    }

    RangeResponse get(Host host, String key) {
        return api.range(host, ApiCalls.rangeOf(key, ""));
    }

    void compact(Host host, long revision) {
        CompactionRequest request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        must(host, Rpc.compact(), request);
    }

    Watching watch(Host host, int client, WatchCreateRequest... creates) {
        return new Watching(this, host, client, Metadata.EMPTY, creates);
    }

    static ByteString utf8(String text) {
        return ByteString.copyFromUtf8(text);
    }

    /** Asserts that all members reach the same entries, revision and keys. */
    void converged() {
        awaitReady();
        untilAll(
                "all have applied the same", each -> each.published().appliedIndex() == core.applied(hosts.getFirst()));
        List<String> hashes = new ArrayList<>();
        for (Host host : hosts) {
            HashKVResponse hash = must(host, Rpc.hashKv(), HashKVRequest.getDefaultInstance());
            hashes.add("revision " + hash.getHashRevision() + " hash " + hash.getHash() + " auth "
                    + published(host).auth().revision());
        }
        assertThat(hashes.stream().distinct()).as("%s", hashes).hasSize(1);
    }

    @Override
    public void notStarted(Host host, Exception why) {
        if (strict) throw new AssertionError("host " + host.number() + " does not start", why);
        deaths.put(host, why);
        host.kill(false);
    }

    @Override
    public void changed(Life life, List<EventBatch> batches) {
        if (!damaged.contains(life.host())) invariants.changed(life, batches);
    }

    @Override
    public void sent(Life life, io.binnacle.raft.Message message) {
        states.sent(life, message);
        if (forked) return;
        wire.sent(message);
        loyalty.sent(life, message, world.now());
    }

    @Override
    public void received(Life life, io.binnacle.raft.Message message) {
        loyalty.received(life, message, world.now());
    }

    @Override
    public void turned(Life life) {
        states.look(life);
        if (!damaged.contains(life.host())) invariants.look(life, true);
    }

    @Override
    public void died(Life life, Throwable why) {
        if (strict && !(why instanceof Life.Removed))
            throw new AssertionError("host " + life.host().number() + " has crashed", why);
        invariants.forget(life);
        deaths.put(life.host(), why);
        life.host().kill(false);
    }
}
