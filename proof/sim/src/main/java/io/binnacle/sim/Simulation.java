package io.binnacle.sim;

import io.binnacle.api.etcdserverpb.HashKVRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.serving.audit.AuditLog;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.raft.Message;
import io.binnacle.raft.RaftLogger;
import io.binnacle.sim.check.AuditCheck;
import io.binnacle.sim.check.AutopilotCheck;
import io.binnacle.sim.check.KvHistory;
import io.binnacle.sim.check.Situation;
import io.binnacle.sim.check.Situations;
import io.binnacle.sim.check.Timeline;
import io.binnacle.sim.client.ClientKind;
import io.binnacle.sim.client.Insistent;
import io.binnacle.sim.client.Records;
import io.binnacle.sim.client.Workload;
import io.binnacle.sim.fault.Cluster;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one seed: a cluster, its clients and its faults, from first start to final check. */
final class Simulation implements Cluster.Owner {

    private static final long SECOND = 1_000_000_000L;
    private static final long CALM_NANOS = 8 * SECOND;
    /** How long a minority stays broken at the end. */
    private static final long MINORITY_NANOS = 8 * SECOND;
    /**
     * Allows time for crashed members to restart, for a leader to discover that it reaches nobody, and for a new
     * election.
     */
    private static final int SILENCE_ELECTIONS_MAX = 5;

    private static final long SETTLE_NANOS_MAX = 60 * SECOND;
    /** Members on copies wait up to a minute for those that are absent, and may do so twice. */
    private static final long RECOVERY_NANOS_MAX = 180 * SECOND;

    /** Longer than any timeout of a request. */
    private static final long LEFTOVER_NANOS_MAX = 30 * SECOND;

    private static final long QUOTA_BYTES = 400 << 10;
    private static final long PATIENCE_NANOS = 4 * SECOND;
    private static final long STEP_NANOS = SECOND / 10;

    private final int founders;
    private final boolean lean;
    private final boolean endToEnd;
    private final long nanos;
    private final World world;
    private final SplittableRandom random;
    private final PeerNet net;
    private final Setups setups;
    private final Cluster cluster;
    private final List<Host> hosts;
    private final Faults faults;
    private final Situations situations;
    private final AutopilotSettings autopilot;
    private final @Nullable AuditCheck audit;
    /** The processes that have not served yet. */
    private final Set<Life> starting = new HashSet<>();

    private Timeline timeline;
    private Workload workload;
    /** The answered operations of the timelines that have ended. */
    private int completedBefore;

    /** A file often shows a fault first, so the search for another checker's violation does without that check. */
    boolean judgesFiles;

    private int leaderChanges;
    private long failedProposals;
    private long revision;
    /** The start of the current period with the same leader and no faults. */
    private long steadyNanos;

    /**
     * Creates a simulation for a seed and a virtual duration. No members stand for a StatefulSet. With {@code
     * endToEnd}, only client-visible behavior is checked. Events are printed to {@code out} unless it is null.
     */
    Simulation(long seed, int seconds, int members, boolean endToEnd, @Nullable PrintStream out) {
        this.lean = Seeds.isLean(seed);
        this.endToEnd = endToEnd;
        this.judgesFiles = !endToEnd;
        this.nanos = seconds * SECOND;
        this.world = new World(seed, out);
        this.situations = new Situations(world);
        this.random = world.stream("simulation");
        this.founders = members;
        this.net = new PeerNet(world, this);
        this.setups = new Setups(random, lean);
        this.cluster = new Cluster(world, net, setups, this, lean);
        this.hosts = cluster.hosts();
        this.workload = cluster.workload();
        boolean fillsUp = workload.fillsUp();
        if (fillsUp) setups.quotaBytes(QUOTA_BYTES);
        this.audit = members > 0 && Seeds.audits(seed) ? new AuditCheck(world) : null;
        this.faults = new Faults(world, cluster, net, members, lean, audit == null && !fillsUp);
        this.autopilot = new AutopilotSettings(members == 0 ? Mode.FULL : Seeds.mode(seed), PATIENCE_NANOS);
        AutopilotCheck causes = new AutopilotCheck(faults.counts().keySet(), fillsUp);
        this.timeline = new Timeline(world, workload, causes, fillsUp && autopilot.mode() == Mode.FULL);
    }

    /** Runs the simulation. Any violation is returned in the report. */
    Report run() {
        long began = cpuNanos();
        Violation violation = null;
        try {
            live();
        } catch (Violation found) {
            violation = found;
        } catch (IOException | RuntimeException failed) {
            violation = new Violation("simulator", "internal failure: " + failed, failed);
        }
        if (violation != null) world.note(String.valueOf(violation.getMessage()));
        return new Report(
                world.seed(),
                founders,
                world.trace().hash(),
                world.trace().events(),
                completedBefore + workload.records().completedCount(),
                leaderChanges,
                workload.hashes().compared(),
                net.snapshots(),
                revision,
                faults.counts(),
                situations.occurred(),
                world.now(),
                cpuNanos() - began,
                violation);
    }

    private static long cpuNanos() {
        return ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    }

    private void live() throws IOException {
        world.note("autopilot " + autopilot.mode().label());
        workload.start();
        if (founders == 0) {
            new PodScenario(world, net, cluster, faults).play();
        } else {
            storm();
        }
        world.note("calm");
        calm();
        workload.records().stop();
        settle();
        world.runUntil(world.now() + 6 * SECOND); // lets slow and disconnected watchers catch up
        KvHistory history = timeline.end(steadyNanos, setups.electionNanos());
        revision = history.revision();
        if (audit != null) audit.judge(history);
        if (!endToEnd) {
            WholeState.judgeAll(world, hosts);
            judgeLeftovers();
        }
        Records records = workload.records();
        world.note(records.claims.size() + " locks and leads, "
                + records.accesses.size() + " calls that rights decide on, full "
                + records.spaces.times().size() + " times");
    }

    /** Founds the cluster and injects faults. Returns once they have ended, and any disaster is over. */
    private void storm() {
        cluster.found(founders);
        long faultsEndNanos = nanos - CALM_NANOS - (lean ? 0 : MINORITY_NANOS);
        faults.start(faultsEndNanos);
        world.runUntil(faultsEndNanos);
        faults.end();
        await(() -> !faults.inDisaster(), RECOVERY_NANOS_MAX, () -> "no recovery from a disaster");
        if (!lean && founders >= 3 && random.nextBoolean()) withoutMinority();
    }

    /** Lets time pass until a condition holds. */
    private void await(BooleanSupplier condition, long nanosMax, Supplier<String> otherwise) {
        if (!world.runUntil(condition, STEP_NANOS, world.now() + nanosMax)) {
            throw new Violation("liveness", otherwise.get() + ": " + WholeState.describe(hosts));
        }
    }

    /** Breaks a minority for a while. Every other member must respond and keep responding. */
    private void withoutMinority() {
        await(() -> !faults.operating(), SETTLE_NANOS_MAX, () -> "an operator action did not finish");
        List<Insistent> asking = new ArrayList<>();
        for (Host host : faults.breakMinority(MINORITY_NANOS)) {
            Insistent client = new Insistent(world, host, cluster.link(workload.clients() + 1 + host.number(), host));
            client.next();
            asking.add(client);
        }
        world.runUntil(world.now() + MINORITY_NANOS);
        for (Insistent client : asking) client.end(SILENCE_ELECTIONS_MAX * setups.electionNanos());
        faults.end();
    }

    /**
     * Runs the fault-free phase. Clients of every kind must get responses soon after abandoning their earlier requests.
     */
    private void calm() {
        Records records = workload.records();
        records.calmDown();
        steadyNanos = Math.max(steadyNanos, world.now());
        for (Host host : hosts) steadyNanos = Math.max(steadyNanos, host.pausedUntilNanos());
        Map<ClientKind, Integer> before = new EnumMap<>(ClientKind.class);
        for (ClientKind kind : ClientKind.values()) before.put(kind, records.completedCount(kind));
        long endNanos = world.now() + CALM_NANOS;
        world.runUntil(endNanos);
        before.forEach((kind, count) -> {
            long deadline = endNanos + CALM_NANOS * setups.electionFactor();
            while (records.completedCount(kind) - count < answersMin(kind)) {
                // A full database and an open incident have their own bound, which is a separate violation.
                if (records.spaces.isFull() || faults.operating())
                    deadline = Math.max(deadline, Math.min(world.now() + CALM_NANOS, endNanos + SETTLE_NANOS_MAX));
                if (world.now() > deadline) {
                    throw new Violation(
                            "liveness",
                            "only " + (records.completedCount(kind) - count) + " responses for clients of kind " + kind
                                    + " in the " + (world.now() - endNanos + CALM_NANOS) / SECOND
                                    + " s after the faults ended");
                }
                world.runUntil(world.now() + STEP_NANOS);
            }
        });
    }

    /** The number of responses that clients of a kind must get in the fault-free phase. */
    private static int answersMin(ClientKind kind) {
        return switch (kind) {
            case KEYS -> 50;
            case WATCHES -> 10;
            case LEASES -> 2;
            case UPKEEP -> 1;
        };
    }

    /** Disconnects all clients, after which the members must hold nothing for them. */
    private void judgeLeftovers() {
        for (Host host : hosts) {
            for (int client = 1; client <= workload.clients(); client++) {
                cluster.link(client, host).isCut = true;
                Check.present(host.life()).breakCalls(cluster.link(client, host), STEP_NANOS);
            }
        }
        for (Host host : hosts) {
            Life life = Check.present(host.life());
            // Its periodic duties hold things too, but only briefly.
            if (!world.runUntil(() -> life.held().isEmpty(), 70_000_000L, world.now() + LEFTOVER_NANOS_MAX)) {
                throw new Violation(
                        "leftovers", "host " + host.number() + " has no clients but still holds " + life.held());
            }
        }
    }

    /** Waits until all members have reached and reported the same state. */
    private void settle() {
        await(
                this::settled,
                SETTLE_NANOS_MAX,
                () -> "not settled, with the watchers at " + workload.knownRevision()
                        + (workload.records().leasesLive() ? " and live leases" : ""));
        List<Host> unheard = new ArrayList<>(hosts);
        hosts.forEach(host -> askHash(host, unheard));
        await(unheard::isEmpty, SETTLE_NANOS_MAX, () -> "members did not return their hashes");
    }

    private void askHash(Host host, List<Host> unheard) {
        Consumer<HashKVResponse> heard = hash -> {
            workload.hashes().add(host.number(), hash);
            unheard.remove(host);
        };
        var all = HashKVRequest.getDefaultInstance();
        cluster.ask(host, Rpc.hashKv(), all, heard, _ -> askHash(host, unheard));
    }

    private boolean settled() {
        if (faults.operating() || cluster.hasLeavers()) return false;
        if (workload.records().leasesLive() || workload.records().spaces.isFull()) return false;
        long applied = -1;
        long newest = -1;
        for (Host host : hosts) {
            Life life = host.life();
            if (life == null || !life.member().health().isReady() || !timeline.isCompacted(life)) return false;
            long index = life.member().published().appliedIndex();
            if (applied >= 0 && applied != index) return false;
            applied = index;
            newest = life.member().published().kv().revision();
        }
        return workload.knownRevision() >= newest;
    }

    @Override
    public void prepare(Host host) {
        host.compaction = timeline.compaction();
        host.autopilot = autopilot;
        faults.know(host);
    }

    @Override
    public void forked(Workload next, long floor, long ceiling) {
        completedBefore += workload.records().completedCount();
        timeline = timeline.fork(next, floor, ceiling);
        workload = next;
        next.start();
    }

    /** Whether this is the leader, and it has given up a proposal since its last turn. */
    private boolean hasRefused(Life life) {
        if (life.host() != cluster.leader()) return false;
        long before = failedProposals;
        failedProposals = life.member().counts().failedProposals.sum();
        return failedProposals != before;
    }

    /** Whether the checks of each step apply to a process. */
    private boolean judges(Life life) {
        return !endToEnd && cluster.belongs(life);
    }

    @Override
    public @Nullable AuditLog auditLog(Host host) {
        return audit == null ? null : audit.open(host);
    }

    @Override
    public void started(Life life) {
        world.note("started host " + life.host().number());
        situations.started(life);
        starting.add(life);
        Runnable look = () -> {
            if (cluster.belongs(life)) timeline.look(life);
        };
        look.run();
        life.afterEachRequest(look);
        if (!judges(life)) return;
        faults.started(life.host());
        timeline.steps.started(life);
    }

    @Override
    public void notStarted(Host host, Exception why) {
        world.note("host " + host.number() + " does not start: " + why);
        if (!faults.notStarted(host, why) && !endToEnd) {
            throw new Violation("start", "host " + host.number() + " does not start: " + why, why);
        }
    }

    @Override
    public boolean mayRejoin(Host host) {
        return faults.mayRejoin(host);
    }

    @Override
    public void changed(Life life, List<EventBatch> batches) {
        if (!cluster.belongs(life)) return;
        timeline.changed(batches);
        if (audit != null) audit.changed(life, batches);
        if (!endToEnd) timeline.invariants.changed(life, batches);
    }

    @Override
    public void sent(Life life, Message message) {
        faults.sent(life, message);
        situations.sent(life, message);
        if (judges(life)) timeline.steps.sent(life, message, world.now());
    }

    @Override
    public void received(Life life, Message message) {
        situations.received(life, message);
        if (judges(life)) timeline.steps.received(life, message, world.now());
    }

    @Override
    public void overflowed(Life life) {
        situations.note(Situation.INBOX_FULL, life, true);
    }

    @Override
    public RaftLogger raftLogger(Life life) {
        return situations.logger(life);
    }

    @Override
    public void turned(Life life) {
        situations.turned(life);
        if (!cluster.belongs(life)) return;
        timeline.look(life);
        if (!endToEnd) timeline.steps.turned(life);
        if (judgesFiles && !world.isCorrupted()) timeline.files.look(life);
        if (life.member().health().isReady() && starting.remove(life)) workload.visit(life.host());
        if (life.member().autopilot().count(Action.DISARM) > 0)
            workload.records().spaces.doubt();
        // A new voter may cost the quorum until it runs, and an expiry that meets a small limit is only tried again.
        if (faults.operating() || hasRefused(life)) steadyNanos = Math.max(steadyNanos, world.now());
        if (!timeline.invariants.look(life, !endToEnd)) return;
        situations.note(Situation.NEW_LEADER, life, leaderChanges++ > 0);
        situations.note(
                Situation.ELECTION_WITHOUT_PRE_VOTE,
                life,
                !life.member().setup().timing().preVote());
        steadyNanos = Math.max(steadyNanos, world.now());
        Host deposed = cluster.leader();
        if (deposed != null) workload.visit(deposed);
        workload.visit(life.host());
        cluster.elected(life.host());
        world.note("leader host " + life.host().number() + " term "
                + life.member().raft().leadership().term());
    }

    @Override
    public void died(Life life, Throwable why) {
        world.note("host " + life.host().number() + " died: " + why);
        timeline.invariants.forget(life);
        situations.died(life, why);
        if (!faults.died(life, why) && !endToEnd) {
            throw new Violation(
                    "crash", "host " + life.host().number() + " crashed without an injected fault: " + why, why);
        }
    }
}
