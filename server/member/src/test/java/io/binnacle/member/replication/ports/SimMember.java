package io.binnacle.member.replication.ports;

import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.BackendConfig;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.io.WatchedDisk;
import io.binnacle.io.sim.SimClock;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.replication.cluster.LeaderCalls;
import io.binnacle.member.replication.cluster.LeaderLeases;
import io.binnacle.member.replication.cluster.OtherMembers;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.startup.MemberStart;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.replication.transport.TransportFactory;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberThread;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.autopilot.membership.Scale;
import io.binnacle.member.safety.guard.AmnesiaGuard;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.member.wiring.MemberHost;
import io.binnacle.member.wiring.MemberSettings;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.mvcc.watch.WatchLimits;
import io.binnacle.raft.RaftLogger;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One run of a complete member on a simulated disk and clock. The calling thread runs its agents in random order. */
public final class SimMember {

    static final Path DATA = Path.of("/d/data");
    static final String PEER_URL = "http://127.0.0.1:12002";
    private static final PeerCalls NOBODY =
            (urls, method, path, headers, body, timeout, then) -> then.accept(new PeerAnswer.Failed("nobody"));
    private static final long TURN_NANOS = 200_000;

    private final Random random;
    private final SimTime time;
    private final List<Throwable> fatal = new ArrayList<>();
    private final List<Agent> agents = new ArrayList<>();
    private @Nullable LocalMember member;
    private @Nullable Agent stalled;
    private long turns;

    MemberLimits limits = MemberLimits.DEFAULT;

    /** For a test that needs neither its own seed nor the time. */
    public SimMember() {
        this(new Random(1), new SimTime());
    }

    /** Uses the given randomness and time source. Starts nothing yet. */
    public SimMember(Random random, SimTime time) {
        this.random = random;
        this.time = time;
    }

    public static MemberSetup setup(long snapshotCount) {
        return setup(snapshotCount, -1);
    }

    /** The usual setup, but for the way in which entries are applied. */
    public static MemberSetup setup(MemberSetup.Apply apply) {
        MemberSetup usual = setup(10_000);
        return new MemberSetup(
                usual.attributes(),
                usual.cluster(),
                usual.timing(),
                usual.log(),
                usual.storage(),
                apply,
                usual.autopilot());
    }

    public static MemberSetup setup(long snapshotCount, long quotaBytes) {
        List<String> peers = List.of(PEER_URL);
        return new MemberSetup(
                new MemberSetup.Attributes("m1", List.of("http://127.0.0.1:12001"), false),
                new MemberSetup.Cluster(peers, Map.of("m1", peers), "etcd-cluster", false, 1, false, null),
                new MemberSetup.Timing(TimeUnit.MILLISECONDS.toNanos(100), true, 10, true, TimeUnit.SECONDS.toNanos(7)),
                new MemberSetup.Log(DATA.resolve("member/wal"), snapshotCount, 2, 5, 2, 256L << 20),
                new MemberSetup.Storage(DATA, quotaBytes, 1000, 0),
                new MemberSetup.Apply(100_000_000L, false, 300_000_000_000L),
                AutopilotSettings.DEFAULT);
    }

    /** A disk that has only the parent of the data directory. */
    public static SimDisk emptyDisk() throws IOException {
        SimDisk disk = new SimDisk(new Random(1));
        disk.createDirectories(Path.of("/d"));
        disk.syncDirectory(Path.of("/"));
        return disk;
    }

    /** Starts the member on an empty disk. */
    public LocalMember start() throws Exception {
        return start(emptyDisk(), setup(10_000));
    }

    /** Starts the member and lets it run until it has published itself. */
    public LocalMember start(SimDisk disk, MemberSetup setup) throws Exception {
        LocalMember made = open(disk, setup);
        made.publish();
        run(made.health()::isReady);
        return made;
    }

    /** Starts a member with all its services and duties, and lets it run until it has published itself. */
    public WiredMember startWired(SimDisk disk, List<Loop> loops) throws Exception {
        SecureRandom secrets = new SecureRandom();
        long second = TimeUnit.SECONDS.toNanos(1);
        MemberSettings settings = new MemberSettings(
                setup(10_000),
                new MemberSettings.Calls(1 << 16, second, 128, second, WatchLimits.defaults(1 << 20), 10_000, false),
                new MemberSettings.Auth(new TokenScheme.Simple(secrets), 4, false, 2, false, ""),
                new MemberSettings.Duties(5 * second, true, 0, new CompactionPolicy.Off(), 0));
        var listening = new AmnesiaGuard.Listening(0, () -> false);
        WiredMember wired = new WiredMember(
                settings,
                new MemberHost(
                        world(disk),
                        new WatchedDisk(disk),
                        loops,
                        NOBODY,
                        Scale.Source.NONE,
                        listening,
                        new SplittableRandom(1),
                        secrets,
                        MemberListener.NONE,
                        null),
                null);
        member = wired.member();
        for (MemberThread thread : MemberThread.values()) agents.addAll(wired.agents(thread));
        wired.member().publish();
        run(wired.member().health()::isReady);
        return wired;
    }

    private MemberWorld world(SimDisk disk) {
        SimClock clock = new SimClock(time, 1_700_000_000_000L + time.nanos() / 1_000_000);
        BackendConfig backend = BackendConfig.defaults(() -> {}, () -> {}, fatal::add)
                .with(new BackendConfig.Sizes(1 << 20, 2 << 10, 4 << 10, 256))
                .withInitialMapBytes(0);
        return alone(disk, clock, random, () -> {}, backend, WalConfig.DEFAULT, Runnable::run, limits);
    }

    /** The surroundings of a member that has no peers. {@code waker} wakes all of its threads. */
    public static MemberWorld alone(
            Disk disk,
            Clock clock,
            Random random,
            Waker waker,
            BackendConfig backend,
            WalConfig log,
            Offload offload,
            MemberLimits limits) {
        return new MemberWorld(
                disk,
                clock,
                random,
                RaftLogger.SILENT,
                unused -> waker,
                backend,
                log,
                offload,
                ReadAhead.BY_TURNS,
                TransportFactory.NONE,
                RemoteCluster.NONE,
                limits);
    }

    /** Opens the member from its directory without running any agent. */
    LocalMember open(SimDisk disk, MemberSetup setup) throws StartError, IOException {
        LocalMember made = new MemberStart(setup, world(disk)).start();
        member = made;
        agents.addAll(made.agents().core());
        agents.addAll(made.agents().log());
        agents.addAll(List.of(
                made.database().backend().committer(),
                made.agents().compactor(),
                made.agents().logFiles()));
        return made;
    }

    /** The member's leases, as its services reach them. No peer answers. */
    public LeaderLeases leases() {
        LocalMember started = Check.present(member);
        return new LeaderLeases(started, new LeaderCalls(started, new OtherMembers(NOBODY)));
    }

    /** Runs a loop beside the member. */
    public void run(ManualLoop loop, BooleanSupplier done) throws Exception {
        run(() -> {
            loop.turn();
            return done.getAsBoolean();
        });
    }

    /** Proposes a request in nobody's name, and runs until it is applied. It must succeed. */
    public Outcome.Done commit(Kind kind, Bytes request) throws Exception {
        List<Outcome> outcomes = new ArrayList<>();
        Check.present(member).proposals().propose(kind, request, Identity.NONE, outcomes::add);
        run(() -> !outcomes.isEmpty());
        if (outcomes.getFirst() instanceof Outcome.Done done) return done;
        throw new AssertionError(kind + ": " + outcomes.getFirst());
    }

    public Outcome.Done commit(Kind kind, MessageLite.Builder request) throws Exception {
        return commit(kind, Bytes.of(request.build().toByteArray()));
    }

    public void alarm(AlarmAction action, long memberId, AlarmType type) throws Exception {
        var request = AlarmRequest.newBuilder().setAction(action).setMemberID(memberId);
        commit(Kind.ALARM, request.setAlarm(type));
    }

    /** An encoded put without options. */
    static Bytes put(String key, String value) {
        return new Put(Bytes.utf8(key), Bytes.utf8(value), 0, false, false, false).encoded();
    }

    public void add(Agent agent) {
        agents.add(agent);
    }

    public void run(BooleanSupplier done) throws Exception {
        for (int idle = 0; !done.getAsBoolean(); idle++) {
            if (idle > 500_000) throw stuck();
            turn();
        }
    }

    private AssertionError stuck() {
        LocalMember stuck = java.util.Objects.requireNonNull(member);
        return new AssertionError("nothing comes of " + turns + " turns at " + time.nanos() + " ns: committed "
                + stuck.raft().committed() + ", applied "
                + stuck.published().appliedIndex() + ", durable "
                + stuck.database().backend().consistentIndex() + ", uncommitted "
                + stuck.database().backend().uncommittedBytes() + " bytes, "
                + stuck.proposals().pending() + " waiting, "
                + stuck.raft().leadership());
    }

    /** Stops scheduling an agent, as if its thread hung in a system call. Pass null to let all agents run again. */
    void stall(@Nullable Agent agent) {
        stalled = agent;
    }

    @SuppressWarnings("ReferenceEquality") // agents are compared by identity
    void turn() throws Exception {
        turns++;
        time.advance(random.nextInt(20) == 0 ? 10 * TURN_NANOS : random.nextLong(TURN_NANOS));
        Agent agent = agents.get(random.nextInt(agents.size()));
        if (agent == stalled) return;
        agent.doWork();
        if (!fatal.isEmpty()) throw new AssertionError("the backend has failed", fatal.getFirst());
    }

    /** Shuts down gracefully. */
    void stop() throws Exception {
        endAgents();
        if (member != null) member.close();
    }

    /** Closes the agents, the first step of a graceful shutdown. */
    void endAgents() throws Exception {
        for (Agent agent : agents) agent.onClose();
    }
}
