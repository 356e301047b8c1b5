package io.binnacle.sim.world;

import io.binnacle.backend.BackendConfig;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.member.auth.TokenScheme;
import io.binnacle.member.cluster.HashMonitor;
import io.binnacle.member.cluster.HttpMembers;
import io.binnacle.member.cluster.LeaderCalls;
import io.binnacle.member.cluster.LeaderLeases;
import io.binnacle.member.cluster.MembershipLog;
import io.binnacle.member.cluster.OtherMembers;
import io.binnacle.member.cluster.PeerHttp;
import io.binnacle.member.cluster.Reconfiguration;
import io.binnacle.member.cluster.VersionMonitor;
import io.binnacle.member.consensus.ApplyLoop;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.consensus.MemberSetup;
import io.binnacle.member.consensus.MemberWorld;
import io.binnacle.member.guard.AmnesiaGuard;
import io.binnacle.member.guard.GuardFile;
import io.binnacle.member.guard.ProgressRoute;
import io.binnacle.member.service.ClusterService;
import io.binnacle.member.service.ElectionService;
import io.binnacle.member.service.HealthService;
import io.binnacle.member.service.Identities;
import io.binnacle.member.service.KvService;
import io.binnacle.member.service.LeaseService;
import io.binnacle.member.service.LockService;
import io.binnacle.member.service.MaintenanceService;
import io.binnacle.member.service.Services;
import io.binnacle.member.service.WatchService;
import io.binnacle.member.start.MemberStart;
import io.binnacle.member.start.StartError;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.watch.WatchHub;
import io.binnacle.mvcc.watch.WatchLimits;
import io.binnacle.raft.RaftLogger;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.Status;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One run of a member's process on its host, from startup until it stops or crashes. */
public final class Life {

    /** Where every member keeps its data. */
    static final Path DATA = Path.of("/d/data");

    private static final int LOOPS = 2;
    private static final int REQUEST_BYTES_MAX = 3 << 19;
    private static final int TXN_OPS_MAX = 128;
    private static final long WATCH_PROGRESS_NANOS = 4_000_000_000L;
    /** The interval between rounds of version and hash checks. */
    private static final long CHECK_NANOS = 5_000_000_000L;

    private static final long OFFLOAD_NANOS_MAX = 3_000_000;
    private static final int SEGMENT_BYTES_MIN = 16 << 10;
    private static final int LOG_BUFFER_BYTES = 64 << 10;
    /** Limits so low that watchers fall behind, take many rounds to catch up, and receive fragmented responses. */
    private static final WatchLimits TIGHT = new WatchLimits(
            8, 32 << 10, 4, 16 << 10, 4, 8 << 10, 3, 40, 16 << 10, 7, 2 << 10, 3, 5_000_000, Integer.MAX_VALUE);

    private final World world;
    private final Host host;
    private final LifeWatcher watcher;
    private final SplittableRandom random;
    private final Bounds bounds;
    private final LocalMember member;
    private final HttpHandler peerRoutes;
    private final List<Seat> seats = new ArrayList<>();
    private final List<Agent> agents = new ArrayList<>();
    private final List<SimLoop> loops = new ArrayList<>();
    private final List<Seat> loopSeats = new ArrayList<>();
    private final Map<String, RpcMethod> methods = new HashMap<>();
    private final Set<SimCall> calls = new LinkedHashSet<>();
    private @Nullable WatchHub hub;
    private @Nullable Seat core;
    private @Nullable Seat committer;
    private @Nullable Seat running;
    private @Nullable Throwable failure;
    private boolean inside;
    private boolean ended;
    /** Whether a large entry is currently yielding to let time pass. */
    private boolean waiting;

    private int callsBegun;

    Life(World world, Host host, PeerNet net, MemberSetup setup, LifeWatcher watcher, SplittableRandom random)
            throws StartError, IOException {
        this.world = world;
        this.host = host;
        this.watcher = watcher;
        this.random = random;
        Waker coreWaker = () -> wake(core);
        Bounds given = host.bounds();
        this.bounds = given == null ? Bounds.draw(random) : given;
        BackendConfig backend = BackendConfig.defaults(() -> wake(committer), coreWaker, this::failed)
                .withBytes(bounds.uncommittedBytes(), 64 << 10, 128 << 10)
                .withFile(0, false);
        MemberWorld around = new MemberWorld(
                host.disk(),
                host.clock(),
                random.split(),
                RaftLogger.SILENT,
                coreWaker,
                backend,
                logConfig(random),
                this::offload,
                ReadAhead.BY_TURNS,
                (id, cluster) -> net.transport(this, id),
                net.remote(),
                bounds.member());
        this.member = new MemberStart(setup, around).start();
        member.agents().onRemoved(() -> failed(new Removed()));
        this.peerRoutes = serve(net);
    }

    /** Most logs get segments small enough that new ones are created and old ones deleted. */
    private static WalConfig logConfig(SplittableRandom random) {
        return random.nextInt(4) == 0
                ? WalConfig.DEFAULT
                : new WalConfig(SEGMENT_BYTES_MIN + random.nextInt(SEGMENT_BYTES_MIN * 7), LOG_BUFFER_BYTES);
    }

    /** The exit reason of a member that was removed from its cluster. */
    public static final class Removed extends Exception {
        private static final long serialVersionUID = 1L;
    }

    private void offload(Runnable work) {
        world.after(
                random.nextLong(OFFLOAD_NANOS_MAX),
                () -> step(null, () -> {
                    work.run();
                    return 1;
                }));
    }

    /** Thrown when a process terminates in the middle of an entry, so that none of its code keeps running. */
    private static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /**
     * Advances the world in the middle of a large entry: other threads and hosts run, and messages and requests arrive.
     */
    private void meanwhile() {
        if (!inside) return; // startup applies no entries
        Seat waits = running;
        waiting = true;
        inside = false;
        world.runUntil(world.now() + random.nextLong(bounds.turnNanosMax()));
        waiting = false;
        inside = true;
        running = waits;
        if (ending()) throw new Ended();
    }

    private HttpHandler serve(PeerNet net) throws StartError, IOException {
        for (int index = 0; index < LOOPS; index++) loops.add(new SimLoop(world, this, index, LOOPS));
        Identities identities = new Identities(member, new TokenScheme.Simple(random.split()), true);
        Services services = new Services(member, identities, REQUEST_BYTES_MAX, TXN_OPS_MAX);
        Seat[] watch = new Seat[1];
        WatchService watches = new WatchService(
                services,
                loops,
                WATCH_PROGRESS_NANOS,
                () -> wake(watch[0]),
                random.split(),
                random.nextInt(3) == 0 ? WatchLimits.defaults(REQUEST_BYTES_MAX) : TIGHT);
        member.agents().changeListener(new ApplyLoop.ChangeListener() {
            @Override
            public void changed(List<EventBatch> batches) {
                watcher.changed(Life.this, batches);
                watches.changed(batches);
            }

            @Override
            public void replaced() {
                watches.replaced();
            }
        });
        hub = watches.hub();
        List<RpcMethod> offered = new ArrayList<>(new KvService(services, this::offload, bounds.loopKeys()).methods());
        offered.addAll(watches.methods());
        OtherMembers others = new HttpMembers(net.calls(this), member.clusterId());
        LeaderCalls leader = new LeaderCalls(member, others);
        Reconfiguration changes = new Reconfiguration(member, leader, true);
        offered.addAll(new LeaseService(services, new LeaderLeases(member, leader)).methods());
        List<RpcMethod> inner = List.copyOf(offered);
        offered.addAll(new LockService(services, inner).methods());
        offered.addAll(new ElectionService(services, inner).methods());
        offered.addAll(new ClusterService(services, changes).methods());
        offered.addAll(new MaintenanceService(services, this::offload).methods());
        offered.addAll(new HealthService(services).methods());
        offered.addAll(Users.methods(services, this::offload));
        for (RpcMethod method : offered) methods.put(method.path(), method);
        GuardFile guardFile = new GuardFile(host.disk(), member);
        var listening = new AmnesiaGuard.Listening(AmnesiaGuard.LISTEN_NANOS, () -> false);
        seatAgents(new AmnesiaGuard(member, guardFile, net.calls(this), this::offload, listening), others);
        watch[0] = seat(List.of(watches.catchUp()));
        for (SimLoop loop : loops) loopSeats.add(seat(List.of(loop)));
        HttpHandler notFound = exchange -> exchange.respond(404, Metadata.EMPTY, Bytes.EMPTY);
        return new PeerHttp(member, changes, services::mayAdminister, this::offload)
                .routes(new ProgressRoute(member, guardFile, notFound));
    }

    private void seatAgents(Agent guard, OtherMembers others) {
        List<Agent> together = new ArrayList<>(member.agents().onOneThread(this::meanwhile));
        together.add(guard);
        together.add(new MembershipLog(member));
        together.add(new VersionMonitor(member, others, CHECK_NANOS));
        together.add(new HashMonitor(member, others, this::offload, CHECK_NANOS, CHECK_NANOS));
        core = seat(together);
        committer = seat(List.of(member.backend().committer()));
        Seat compactor = seat(List.of(member.agents().compactor()));
        member.agents().wakeCompactorBy(compactor);
        Seat segments = seat(List.of(member.agents().logFiles()));
        member.agents().segmentPipeline().wakenBy(segments);
    }

    /** Delivers a small request to the peer port. The caller times out if no response is sent. */
    void peerRequest(String method, String path, Metadata headers, Bytes body, SimExchange.Answer answer) {
        if (ended) return;
        SimLoop loop = loops.getFirst();
        loop.execute(() -> peerRoutes.handle(new SimExchange(loop, method, path, headers, body, answer)));
    }

    private Seat seat(List<? extends Agent> withAgents) {
        Seat seat = new Seat(world, this, seats.size(), withAgents, random.split());
        seats.add(seat);
        agents.addAll(withAgents);
        return seat;
    }

    private static void wake(@Nullable Seat seat) {
        if (seat != null) seat.wake();
    }

    /** All agents in this process. */
    public List<Agent> agents() {
        return List.copyOf(agents);
    }

    /** Stalls one agent for the given time while the others keep running. */
    public void hold(Agent agent, long nanos) {
        for (Seat seat : seats) seat.hold(agent, nanos);
    }

    /** Resumes all stalled agents. */
    void release() {
        seats.forEach(Seat::release);
    }

    void begin() {
        for (Seat seat : seats) seat.wake();
        member.publish();
    }

    /** What the process currently holds on behalf of clients and peers, counted by kind. Empty when it is idle. */
    public Map<String, Integer> held() {
        WatchHub watches = Check.present(hub);
        Map<String, Integer> held = new TreeMap<>();
        held.put("calls", calls.size());
        held.put("items queued in the core", member.waiting());
        held.put("tasks and timers", loops.stream().mapToInt(SimLoop::pending).sum());
        held.put("watch streams", watches.streams());
        held.put("watchers", watches.watchers());
        held.put("slow watchers", watches.slowWatchers());
        held.put("undelivered revisions", watches.pending());
        held.put("pins of old file states", member.backend().openStates() - 1);
        held.values().removeIf(count -> count == 0);
        return held;
    }

    /** The host this process runs on. */
    public Host host() {
        return host;
    }

    /** The member. */
    public LocalMember member() {
        return member;
    }

    /** Whether the process is in the middle of a large entry, where it can only be killed. */
    boolean waiting() {
        return waiting;
    }

    /** Whether the process has terminated. */
    public boolean ended() {
        return ended;
    }

    void wakeLoop(int index) {
        loopSeats.get(index).wake();
    }

    /** One uninterrupted piece of a process's work. Returns the amount of work done. */
    interface Step {
        int run() throws Exception;
    }

    /** Runs a step in this process. A failure or power loss during the step terminates the process afterwards. */
    int step(@Nullable Seat seat, Step step) {
        if (ended) return 0;
        running = seat;
        inside = true;
        int work = 0;
        try {
            work = step.run();
        } catch (Violation found) {
            throw found;
        } catch (Ended _) {
            work = 1;
        } catch (Exception failed) {
            // how an agent or its delegated work signals a fatal error
            failed(failed);
        }
        running = null;
        inside = false;
        if (host.disk().isOff()) {
            failed(new PowerLost("a machine"));
        } else if (failure != null && !ended) {
            die(failure);
        }
        return work;
    }

    /** Writes a received database and returns its path; null on failure. */
    @Nullable
    Path receive(byte[] database, Consumer<Path> arrived) {
        AtomicReference<@Nullable Path> written = new AtomicReference<>();
        step(null, () -> {
            Path file = host.write(database);
            written.set(file);
            if (file != null) arrived.accept(file);
            return 1;
        });
        return ended ? null : written.get();
    }

    /** Makes the file durable where the member expects it, or deletes it. Returns whether it was kept. */
    boolean keep(Path file, long index, boolean wanted) {
        return step(null, () -> host.keep(file, index, wanted) ? 1 : 0) == 1 && !ended;
    }

    /** Whether the process has terminated or will after its current step. */
    boolean ending() {
        return ended || failure != null || host.disk().isOff();
    }

    void delay(long nanos) {
        if (running != null) running.delay(nanos);
    }

    /** Reports a fatal failure. Only the first one is kept. */
    void failed(Throwable why) {
        if (failure == null) failure = why;
        if (!inside && !ended) die(why);
    }

    private void die(Throwable why) {
        watcher.died(this, why);
        Check.that(ended, "a failed process is still running");
    }

    void turned() {
        watcher.turned(this);
    }

    /** Breaks all calls and stops all execution. */
    void end(long heardNanosMax) {
        ended = true;
        for (SimCall call : List.copyOf(calls)) {
            long heard = 1 + random.nextLong(heardNanosMax);
            call.breakOff(heard, heard);
        }
        calls.clear();
    }

    /** Shuts down gracefully, closing the agents and then the files. */
    void stop() throws Exception {
        for (Agent agent : agents.reversed()) agent.onClose();
        member.close();
    }

    void forget(SimCall call) {
        calls.remove(call);
    }

    /** Breaks the calls on a link. Both sides are notified within the given time. */
    public void breakCalls(ClientLink link, long heardNanosMax) {
        for (SimCall call : List.copyOf(calls)) {
            if (call.link() != link) continue;
            call.breakOff(1 + random.nextLong(heardNanosMax), 1 + random.nextLong(heardNanosMax));
        }
    }

    /** Starts a call to a method, or fails it immediately. */
    @Nullable
    ClientCall call(ClientLink link, String path, Metadata headers, long timeoutNanos, Replies replies) {
        RpcMethod method = methods.get(path);
        if (method == null || !member.isReady()) {
            Status refused = method == null
                    ? new Status(Code.UNIMPLEMENTED, "unknown method " + path)
                    : new Status(Code.UNAVAILABLE, "connection refused");
            world.after(link.delayNanos(), () -> replies.ended(refused));
            return null;
        }
        SimLoop loop = loops.get(callsBegun++ % LOOPS);
        SimCall call = new SimCall(world, this, loop, method, headers, timeoutNanos, link, replies);
        calls.add(call);
        return call.begin();
    }
}
