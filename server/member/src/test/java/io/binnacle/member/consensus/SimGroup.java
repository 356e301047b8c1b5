package io.binnacle.member.consensus;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.BackendConfig;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.AgentGroup;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimScheduler;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.applyloop.Published;
import io.binnacle.member.setup.MemberLimits;
import io.binnacle.member.setup.MemberListener;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.member.setup.MemberThread;
import io.binnacle.member.setup.MemberWorld;
import io.binnacle.member.start.MemberStart;
import io.binnacle.member.start.StartError;
import io.binnacle.member.transport.RemoteCluster;
import io.binnacle.member.transport.TransportInbox;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs complete members in one thread on simulated disks, clocks and network. The same seed reproduces the same run.
 */
final class SimGroup {

    private static final long STEPS_MAX = 3_000_000;
    private static final Path DATA = Path.of("/d/data");

    final Random random;
    final SimTime time = new SimTime();
    final SimScheduler scheduler;
    final SimNetwork network;
    final Map<String, Node> nodes = new LinkedHashMap<>();
    /** Creates additional core agents for each member that starts. */
    Function<LocalMember, List<Agent>> duties = made -> List.of();
    /** The log configuration for subsequently started members. */
    WalConfig log = WalConfig.DEFAULT;
    /** The limits for subsequently started members. */
    MemberLimits limits = MemberLimits.DEFAULT;

    private final long seed;
    private final List<String> failures = new ArrayList<>();

    SimGroup(long seed) {
        this.seed = seed;
        this.random = new Random(seed);
        this.scheduler = new SimScheduler(random, time, (agent, why) -> failures.add(agent.name() + ": " + stack(why)));
        this.network = new SimNetwork(scheduler, random);
    }

    private static String stack(Throwable why) {
        var text = new java.io.StringWriter();
        why.printStackTrace(new java.io.PrintWriter(text));
        return text.toString();
    }

    /** One member's disk and the process running on it. */
    final class Node {
        final String name;
        final SimDisk disk = new SimDisk(new Random(random.nextLong()));
        /** In the order of {@link MemberThread}. */
        final List<SimScheduler.Handle> handles = new ArrayList<>();

        MemberSetup setup;

        @Nullable
        LocalMember member;

        boolean removed;
        List<Agent> agents = List.of();
        /** How many times its state was replaced by a received snapshot. */
        int replaced;

        Node(String name, MemberSetup setup) throws IOException {
            this.name = name;
            this.setup = setup;
            disk.createDirectories(Path.of("/d"));
            disk.syncDirectory(Path.of("/"));
        }

        LocalMember member() {
            if (member == null) throw new AssertionError(name + " is down");
            return member;
        }

        void start() throws StartError, IOException {
            start(RemoteCluster.NONE);
        }

        void start(RemoteCluster remote) throws StartError, IOException {
            SimClock clock = new SimClock(time, 1_700_000_000_000L + time.nanos() / 1_000_000);
            Function<MemberThread, Waker> wakers = thread -> () -> {
                int at = List.of(MemberThread.values()).indexOf(thread);
                if (at < handles.size()) handles.get(at).wake();
            };
            BackendConfig backend = BackendConfig.defaults(
                            wakers.apply(MemberThread.COMMITTER),
                            wakers.apply(MemberThread.CORE),
                            why -> failures.add(name + ": " + stack(why)))
                    .withBytes(1 << 20, 2 << 10, 4 << 10)
                    .withFile(0, false);
            MemberWorld world = new MemberWorld(
                    disk,
                    clock,
                    new Random(random.nextLong()),
                    RaftLogger.SILENT,
                    wakers,
                    backend,
                    log,
                    scheduler.offload(TimeUnit.MILLISECONDS.toNanos(20)),
                    ReadAhead.BY_TURNS,
                    (id, unused, inbox) -> {
                        network.up(id, port(inbox));
                        return network.transport(id, new ArrayList<>(), clock::nanoTime);
                    },
                    remote,
                    limits);
            MemberListener listener = new MemberListener() {
                @Override
                public void removed() {
                    removed = true;
                }

                @Override
                public void replaced() {
                    replaced++;
                }
            };
            LocalMember made = new MemberStart(setup, world, listener, () -> Admission.TRUSTING).start();
            member = made;
            List<Agent> agentsOfCore = new ArrayList<>(made.agents().core());
            agentsOfCore.addAll(duties.apply(made));
            Agent together = new AgentGroup("core " + name, agentsOfCore);
            agents = List.of(
                    together,
                    new AgentGroup("log " + name, made.agents().log()),
                    made.database().backend().committer(),
                    made.agents().compactor(),
                    made.agents().logFiles());
            for (Agent agent : agents) handles.add(scheduler.add(agent, clock));
            made.publish();
        }

        private SimNetwork.Port port(TransportInbox inbox) {
            return new SimNetwork.Port() {
                @Override
                public TransportInbox inbox() {
                    return inbox;
                }

                @Override
                public boolean store(long index, byte[] database) {
                    Path file = DATA.resolve("member/snap").resolve(String.format("%016x.snap.db", index));
                    try {
                        if (disk.exists(file)) return true;
                        Path scratch = file.resolveSibling("tmp" + index);
                        try (DiskFile out = disk.open(scratch, Disk.Open.CREATE_OR_TRUNCATE)) {
                            out.write(0, ByteBuffer.wrap(database));
                            out.sync();
                        }
                        disk.rename(scratch, file);
                        disk.syncDirectory(Check.present(file.getParent()));
                        return true;
                    } catch (IOException failed) {
                        throw new UncheckedIOException(failed);
                    }
                }
            };
        }

        /** Simulates a killed process or a power loss. */
        void crash(boolean powerLoss) {
            network.down(member().id());
            for (SimScheduler.Handle handle : handles) handle.remove();
            handles.clear();
            if (powerLoss) {
                disk.powerLoss(random);
            } else {
                disk.processCrash();
            }
            member = null;
        }

        /** Shuts down gracefully. */
        void stop() throws Exception {
            LocalMember ends = member();
            network.down(ends.id());
            for (SimScheduler.Handle handle : handles) handle.remove();
            handles.clear();
            for (Agent agent : agents) agent.onClose();
            ends.close();
            member = null;
        }

        /** Stalls or resumes database commits. */
        void stallCommits(boolean stall) {
            handles.get(List.of(MemberThread.values()).indexOf(MemberThread.COMMITTER))
                    .stall(stall);
        }

        long applied() {
            return member().published().appliedIndex();
        }

        long hash() {
            Published now = member().database().hold();
            try {
                return member().database().store().hash(now.kv(), 0) instanceof HashAnswer.Hash hash ? hash.hash() : -1;
            } finally {
                now.kv().release();
            }
        }

        @Nullable
        String value(String key) {
            Published now = member().database().hold();
            try {
                KeyValue found =
                        KvExecutor.pair(now.kv(), Bytes.utf8(key), now.kv().revision());
                return found == null ? null : found.value().toUtf8();
            } finally {
                now.kv().release();
            }
        }

        Put put(String key, String value) {
            return propose(
                    Kind.PUT,
                    PutRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(key))
                            .setValue(ByteString.copyFromUtf8(value))
                            .build());
        }

        Put propose(Kind kind, MessageLite request) {
            Put put = new Put();
            member().proposals()
                    .propose(kind, Bytes.of(request.toByteArray()), Identity.NONE, outcome -> put.outcome = outcome);
            return put;
        }

        Read read(String key) {
            Read read = new Read();
            member().raft()
                    .readBarrier(
                            () -> {
                                read.done = true;
                                if (member != null) read.value = value(key);
                            },
                            why -> {
                                read.done = true;
                                read.refusal = why;
                            });
            return read;
        }
    }

    static final class Put {
        @Nullable
        Outcome outcome;

        boolean done() {
            return outcome != null;
        }

        boolean succeeded() {
            return outcome instanceof Outcome.Done;
        }
    }

    static final class Read {
        boolean done;

        @Nullable
        String value;

        @Nullable
        Refusal refusal;
    }

    Node newcomer(String name, List<String> cluster) throws IOException {
        Node node = new Node(name, setup(name, cluster, true));
        nodes.put(name, node);
        return node;
    }

    /** Changes the membership through a member and waits for the outcome. */
    Outcome change(Node through, ConfChangeType type, long id, @Nullable Bytes context) {
        List<Outcome> outcomes = new ArrayList<>();
        through.member()
                .raft()
                .proposeConfChange(type, id, context, Leadership.ANY_TERM, Long.MAX_VALUE, outcomes::add);
        until("change of the membership", () -> !outcomes.isEmpty());
        return outcomes.getFirst();
    }

    /** The cluster as reported by the given member. */
    static RemoteCluster remote(Node node) {
        return remote(unused -> node);
    }

    /** The cluster as reported by the member at the first of the URLs. */
    static RemoteCluster remote(Function<String, Node> byUrl) {
        return new RemoteCluster() {
            @Override
            public @Nullable Found members(List<String> peerUrls, long timeoutNanos) {
                Node node = byUrl.apply(peerUrls.getFirst());
                return new Found(
                        node.member().clusterId(), node.member().membership().members());
            }

            @Override
            public @Nullable Versions versions(List<String> peerUrls) {
                return new Versions(SemVer.SERVER.toString(), "3.7.0");
            }

            @Override
            public @Nullable Boolean downgradeEnabled(List<String> peerUrls) {
                return false;
            }
        };
    }

    static String url(String name) {
        return "http://127.0.0.1:" + (12000 + 10 * Integer.parseInt(name.substring(1)));
    }

    static MemberSetup setup(String name, List<String> names, boolean joins) {
        Map<String, List<String>> cluster = new TreeMap<>();
        for (String each : names) cluster.put(each, List.of(url(each)));
        return new MemberSetup(
                new MemberSetup.Attributes(name, List.of("http://127.0.0.1:2379")),
                new MemberSetup.Cluster(List.of(url(name)), cluster, "etcd-cluster", joins, 1, false),
                new MemberSetup.Timing(TimeUnit.MILLISECONDS.toNanos(100), true, 10, true, TimeUnit.SECONDS.toNanos(7)),
                new MemberSetup.Log(DATA.resolve("member/wal"), 50, 2, 20, 2, 256L << 20),
                new MemberSetup.Storage(DATA, -1, 1000, 0));
    }

    /** Starts founding members with these names, and waits until all are ready. */
    void found(String... names) throws Exception {
        found(UnaryOperator.identity(), names);
    }

    void found(UnaryOperator<MemberSetup> change, String... names) throws Exception {
        for (String name : names) {
            Node node = new Node(name, change.apply(setup(name, List.of(names), false)));
            nodes.put(name, node);
            node.start();
        }
        awaitReady();
    }

    Node node(String name) {
        Node node = nodes.get(name);
        if (node == null) throw new AssertionError("no node " + name);
        return node;
    }

    List<Node> running() {
        return nodes.values().stream().filter(node -> node.member != null).toList();
    }

    /** The leader with the highest term, or null if there is no leader. */
    @Nullable
    Node leader() {
        Node leader = null;
        for (Node node : running()) {
            Leadership seen = node.member().raft().leadership();
            if (!seen.local()) continue;
            if (leader == null
                    || seen.term() > leader.member().raft().leadership().term()) {
                leader = node;
            }
        }
        return leader;
    }

    Node awaitLeader() {
        until("a leader", () -> leader() != null);
        return java.util.Objects.requireNonNull(leader());
    }

    Node follower(Node... butNot) {
        Node leader = awaitLeader();
        return running().stream()
                .filter(node -> node != leader && !List.of(butNot).contains(node))
                .findFirst()
                .orElseThrow();
    }

    void until(String what, BooleanSupplier done) {
        long end = time.nanos() + TimeUnit.SECONDS.toNanos(120);
        for (long step = 0; !done.getAsBoolean(); step++) {
            if (!failures.isEmpty()) throw new AssertionError("seed " + seed + ": " + failures.getFirst());
            if (time.nanos() > end || step > STEPS_MAX) {
                throw new AssertionError("seed " + seed + ": never " + what + "; " + describe());
            }
            scheduler.step();
        }
        if (!failures.isEmpty()) throw new AssertionError("seed " + seed + ": " + failures.getFirst());
    }

    void pass(long millis) {
        long end = time.nanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        scheduler.after(TimeUnit.MILLISECONDS.toNanos(millis), () -> {});
        until(millis + " ms later", () -> time.nanos() >= end);
    }

    void awaitReady() {
        until(
                "all ready",
                () -> running().stream().allMatch(node -> node.member().health().isReady()));
    }

    /**
     * Waits until every member has applied everything that any member committed. This includes writes acknowledged
     * before a cluster-wide power loss, which a leader knows to be committed once it commits an entry in its own term.
     */
    void settle() {
        until("all settled", () -> {
            Node leader = leader();
            if (leader == null || !leader.member().consensus().raft().leadsWithCommit()) return false;
            long committed = running().stream()
                    .mapToLong(node -> node.member().raft().committed())
                    .max()
                    .orElse(0);
            return running().stream().allMatch(node -> node.applied() >= committed);
        });
    }

    Member describe(Node node) {
        return java.util.Objects.requireNonNull(
                node.member().membership().member(node.member().id()));
    }

    String describe() {
        StringBuilder text = new StringBuilder("at " + time.nanos() / 1_000_000 + " ms");
        for (Node node : running()) {
            text.append("; ")
                    .append(node.name)
                    .append(' ')
                    .append(Member.hex(node.member().id()))
                    .append(' ')
                    .append(node.member().raft().leadership())
                    .append(" committed ")
                    .append(node.member().raft().committed())
                    .append(" applied ")
                    .append(node.applied());
        }
        return text.toString();
    }
}
