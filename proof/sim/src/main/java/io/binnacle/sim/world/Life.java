package io.binnacle.sim.world;

import io.binnacle.api.kv.RaftRequest;
import io.binnacle.backend.BackendConfig;
import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.ReadAhead;
import io.binnacle.io.Waker;
import io.binnacle.io.WatchedDisk;
import io.binnacle.io.sim.PowerLost;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.NewIdentity;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.http.LocalPeer;
import io.binnacle.member.replication.world.MemberListener;
import io.binnacle.member.replication.world.MemberThread;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.guard.AmnesiaGuard;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.EntryObserver;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.member.wiring.MemberHost;
import io.binnacle.member.wiring.MemberSettings;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.watch.WatchHub;
import io.binnacle.mvcc.watch.WatchLimits;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.sim.world.SimCall.ClientCall;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One run of a member's process on its host, from startup until it stops or crashes. */
public final class Life implements PeerPort {

    static final int LOOPS = 2;
    private static final int REQUEST_BYTES_MAX = 3 << 19;
    private static final int TXN_OPS_MAX = 128;
    private static final long WATCH_PROGRESS_NANOS = 4_000_000_000L;
    /** The interval between rounds of version and hash checks. */
    private static final long CHECK_NANOS = 5_000_000_000L;

    private static final long SLOW_CALL_NANOS = 300_000_000L;
    /** The minimum. */
    private static final int PASSWORD_COST = 4;

    private static final long SHED_NANOS = 1_000_000;
    private static final long OFFLOAD_NANOS_MAX = 3_000_000;
    private static final int SEGMENT_BYTES_MIN = 16 << 10;
    private static final int LOG_BUFFER_BYTES = 64 << 10;
    private final World world;
    private final Host host;
    private final LifeWatcher watcher;
    private final SplittableRandom random;
    public final Bounds bounds;
    private final WatchedDisk watched;
    private final WiredMember wired;
    private final LocalMember member;
    private final HttpHandler peerRoutes;
    private final List<Seat> seats = new ArrayList<>();
    private final Map<MemberThread, Seat> threads = new EnumMap<>(MemberThread.class);
    private final List<Agent> agents = new ArrayList<>();
    private final List<SimLoop> loops = new ArrayList<>();
    private final Map<String, RpcMethod> methods = new HashMap<>();
    private final Set<SimCall> calls = new LinkedHashSet<>();
    private @Nullable Seat running;
    private @Nullable Throwable failure;
    private boolean inside;
    private boolean ended;
    /** Whether a large entry is currently yielding to let time pass. */
    private boolean waiting;

    private int callsBegun;
    private int snapshotsInstalled;

    Life(
            World world,
            Host host,
            PeerNet net,
            MemberSetup setup,
            @Nullable NewIdentity granted,
            LifeWatcher watcher,
            SplittableRandom random)
            throws StartError, IOException {
        this.world = world;
        this.host = host;
        this.watcher = watcher;
        this.random = random;

        this.watched = new WatchedDisk(host.disk());
        this.bounds = host.bounds == null ? Bounds.draw(random) : host.bounds;
        BackendConfig backend = BackendConfig.defaults(
                        waker(MemberThread.COMMITTER), waker(MemberThread.CORE), this::failed)
                .with(new BackendConfig.Sizes(bounds.uncommittedBytes(), sized(64 << 10), sized(128 << 10), sized(256)))
                .withInitialMapBytes(0);
        MemberWorld around = new MemberWorld(
                host.disk(),
                host.clock(),
                random.split(),
                watcher.raftLogger(this),
                this::waker,
                backend,
                host.logConfig == null ? logConfig() : host.logConfig,
                this::offload,
                ReadAhead.BY_TURNS,
                (id, cluster, inbox) -> net.transport(
                        this, new LocalPeer(id, cluster, setup.cluster().advertisePeerUrls(), SemVer.SERVER), inbox),
                net.remote(),
                bounds.member());
        for (int index = 0; index < LOOPS; index++) loops.add(new SimLoop(world, this, index));
        TokenScheme tokens = new TokenScheme.Simple(random.split());
        var listening = new AmnesiaGuard.Listening(AmnesiaGuard.LISTEN_NANOS, () -> false);
        MemberHost lent = new MemberHost(
                around,
                watched,
                loops,
                net.calls(host, this::ended),
                host.scale,
                listening,
                random.split(),
                salts(world.now() + host.number() + 1),
                new Listener(),
                watcher.auditLog(host));
        this.wired = new WiredMember(settings(setup, tokens), lent, granted);
        this.member = wired.member();
        this.peerRoutes = wired.peerRoutes();
        for (RpcMethod method : wired.methods()) methods.put(method.path(), method);
        for (MemberThread thread : MemberThread.values()) threads.put(thread, seat(wired.agents(thread)));
        for (SimLoop loop : loops) loop.waker = seat(List.of(loop));
    }

    /** This size, which one process in three halves any number of times if its host shrinks sizes. */
    private int sized(int usual) {
        boolean shrinks = host.shrinks && random.nextInt(3) == 0;
        return shrinks ? usual >> random.nextInt(Integer.SIZE - Integer.numberOfLeadingZeros(usual)) : usual;
    }

    private MemberSettings settings(MemberSetup setup, TokenScheme tokens) {
        WatchLimits watchLimits = random.nextInt(3) == 0
                ? WatchLimits.defaults(REQUEST_BYTES_MAX)
                : new WatchLimits(
                        1 + sized(7),
                        sized(32 << 10),
                        sized(4),
                        sized(16 << 10),
                        sized(4),
                        sized(8 << 10),
                        sized(3),
                        sized(40),
                        sized(16 << 10),
                        sized(7),
                        sized(2 << 10),
                        sized(3),
                        Integer.MAX_VALUE,
                        sized(512));
        long keysNanos = host.checksKeys ? CHECK_NANOS : 0;
        long compactionsNanos = host.checksCompactions ? CHECK_NANOS : 0;
        return new MemberSettings(
                setup,
                new MemberSettings.Calls(
                        REQUEST_BYTES_MAX,
                        SLOW_CALL_NANOS,
                        TXN_OPS_MAX,
                        WATCH_PROGRESS_NANOS,
                        watchLimits,
                        bounds.loopKeys(),
                        false),
                new MemberSettings.Auth(tokens, PASSWORD_COST, true, 1, false, host.rootPassword),
                new MemberSettings.Duties(CHECK_NANOS, true, keysNanos, host.compaction, compactionsNanos));
    }

    private final class Listener implements MemberListener {
        @Override
        public void removed() {
            failed(new Removed());
        }

        @Override
        public void changed(List<EventBatch> batches) {
            watcher.changed(Life.this, batches);
        }

        @Override
        public void replaced() {
            snapshotsInstalled++;
        }

        @Override
        public void sheds(boolean now) {
            if (!now) return;
            for (SimCall call : List.copyOf(calls)) call.breakOff(SHED_NANOS, SHED_NANOS);
        }

        @Override
        public void withinEntry() {
            meanwhile();
        }
    }

    /** Salts reach the log and the database, so the seed has to choose them too. */
    private static SecureRandom salts(long seed) {
        try {
            SecureRandom salts = SecureRandom.getInstance("SHA1PRNG");
            salts.setSeed(seed);
            return salts;
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException("this JDK has no generator that takes a seed", missing);
        }
    }

    /** Most logs get segments small enough that new ones are created and old ones deleted. */
    private WalConfig logConfig() {
        return random.nextInt(4) == 0
                ? WalConfig.DEFAULT
                : new WalConfig(
                        SEGMENT_BYTES_MIN + random.nextInt(sized(SEGMENT_BYTES_MIN * 7)),
                        Math.max(4096, sized(LOG_BUFFER_BYTES)));
    }

    /** The exit reason of a member that was removed from its cluster. */
    public static final class Removed extends Exception {
        private static final long serialVersionUID = 1L;
    }

    void offload(Runnable work) {
        offload(work, OFFLOAD_NANOS_MAX);
    }

    void offload(Runnable work, long nanosMax) {
        world.after(
                random.nextLong(nanosMax),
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

    /** Delivers a small request to the peer port. The caller times out if no response is sent. */
    @Override
    public void serve(SimExchange request) {
        request.handOver(loops.getFirst(), peerRoutes);
    }

    private Seat seat(List<? extends Agent> withAgents) {
        Seat seat = new Seat(world, this, seats.size(), withAgents, random.split());
        seats.add(seat);
        agents.addAll(withAgents);
        return seat;
    }

    private Waker waker(MemberThread thread) {
        return () -> {
            Seat seat = threads.get(thread);
            if (seat != null) seat.wake();
        };
    }

    /** Runs a task whenever an entry's request has been applied, and not yet published. Call before it begins. */
    public void afterEachRequest(Runnable task) {
        member.applying().observe(new EntryObserver() {
            @Override
            public void applied(RaftRequest request, Outcome outcome, @Nullable Completion caller) {
                task.run();
            }
        });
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
        wired.publish();
    }

    /** What the process currently holds on behalf of clients and peers, counted by kind. Empty when it is idle. */
    public Map<String, Integer> held() {
        WatchHub watches = wired.watches();
        Map<String, Integer> held = new TreeMap<>();
        held.put("calls", calls.size());
        held.put("items queued in the core", member.agents().waiting());
        held.put("tasks and timers", loops.stream().mapToInt(SimLoop::pending).sum());
        held.put("watch streams", watches.streams());
        held.put("watchers", watches.watchers());
        held.put("slow watchers", watches.slowWatchers());
        held.put("undelivered revisions", watches.pending());
        held.put("pins of old file states", member.database().backend().openStates() - 1);
        held.values().removeIf(count -> count == 0);
        return held;
    }

    /** The host this process runs on. */
    @Override
    public Host host() {
        return host;
    }

    /** The member. */
    public LocalMember member() {
        return member;
    }

    List<Loop> loops() {
        return List.copyOf(loops);
    }

    /** Whether the process is in the middle of a large entry, where it can only be killed. */
    boolean waiting() {
        return waiting;
    }

    /** How often a received snapshot has replaced the member's state. */
    public int snapshotsInstalled() {
        return snapshotsInstalled;
    }

    /** Whether the process has terminated. */
    public boolean ended() {
        return ended;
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

    /** Whether the process has terminated or will after its current step. */
    boolean ending() {
        return ended || failure != null || host.disk().isOff();
    }

    void delay(long nanos) {
        if (running == null) return;
        int operation = watched.begin(); // a simulated operation returns at once, and its thread waits afterwards
        world.at(running.delay(nanos), () -> watched.end(operation));
    }

    /** Reports a fatal failure. Only the first one is kept. */
    void failed(Throwable why) {
        if (failure == null) failure = why;
        if (!inside && !ended) die(why);
    }

    boolean servesOnAfter(Throwable requestFailure) {
        return wired.repair().servesOnAfter(requestFailure);
    }

    private void die(Throwable why) {
        if (!host.disk().isOff() && wired.repair().reopensAfter(why)) {
            world.note("host " + host.number() + " reopens: " + why.getMessage());
            host.reopen(member.setup());
            return;
        }
        watcher.died(this, why);
        Check.that(ended, "a failed process is still running");
    }

    void turned() {
        watcher.turned(this);
    }

    /** Announces a planned stop; see {@link WiredMember#leave}. */
    public CompletableFuture<Void> leave() {
        return wired.leave();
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
        for (MemberThread thread : MemberThread.values()) {
            for (Agent agent : wired.agents(thread).reversed()) agent.onClose();
        }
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

    /** Starts a call to one of the member's methods. */
    ClientCall call(ClientLink link, String path, Metadata headers, long timeoutNanos, Replies replies) {
        RpcMethod method = Check.present(methods.get(path));
        SimLoop loop = loops.get(callsBegun++ % LOOPS);
        SimCall call = new SimCall(world, this, loop, method, headers, timeoutNanos, link, replies);
        calls.add(call);
        return call.begin();
    }
}
