package io.binnacle.sim;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.base.Check;
import io.binnacle.member.audit.AuditLog;
import io.binnacle.member.autopilot.Action;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.raft.Message;
import io.binnacle.raft.RaftLogger;
import io.binnacle.sim.check.AuditCheck;
import io.binnacle.sim.check.AutopilotCheck;
import io.binnacle.sim.check.FinalChecks;
import io.binnacle.sim.check.Invariants;
import io.binnacle.sim.check.KvHistory;
import io.binnacle.sim.check.Situation;
import io.binnacle.sim.check.Situations;
import io.binnacle.sim.check.StepChecks;
import io.binnacle.sim.client.ClientKind;
import io.binnacle.sim.client.Insistent;
import io.binnacle.sim.client.Records;
import io.binnacle.sim.client.Workload;
import io.binnacle.sim.fault.Cluster;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.LifeWatcher;
import io.binnacle.sim.world.Links;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.User;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Runs one seed: a cluster, its clients and its faults, from first start to final check. */
final class Simulation implements Cluster, LifeWatcher {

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
    private static final long QUOTA_BYTES = 400 << 10;
    private static final long PATIENCE_NANOS = 4 * SECOND;
    private static final long STEP_NANOS = SECOND / 10;

    private final long seed;
    private final boolean lean;
    private final boolean endToEnd;
    /** When the clients should stop. */
    private long nanos;

    private final World world;
    private final SplittableRandom random;
    private final Links links;
    private final PeerNet net;
    private final List<Host> hosts = new ArrayList<>();
    private final Leavers leavers;
    private final Setups setups;
    private final Faults faults;
    private final Invariants invariants = new Invariants();
    private final StepChecks steps;
    private final Situations situations;
    private final AutopilotSettings autopilot;
    private final Workload workload;
    private final RetentionCheck retention;
    private final @Nullable AuditCheck audit;
    private @Nullable Host leader;
    private int leaderChanges;
    private int hostsMade;
    private long revision;
    /** The start of the current period with the same leader and no faults. */
    private long steadyNanos;

    /**
     * Creates a simulation for a seed and a virtual duration. With {@code endToEnd}, only client-visible behavior is
     * checked. Events are printed to {@code out} unless it is null.
     */
    Simulation(long seed, int seconds, int members, boolean endToEnd, @Nullable PrintStream out) {
        this.seed = seed;
        this.lean = Seeds.isLean(seed);
        this.endToEnd = endToEnd;
        this.nanos = seconds * SECOND;
        this.world = new World(seed, out);
        this.situations = new Situations(world);
        this.random = world.stream("simulation");
        this.links = new Links(world, User.ROOT);
        this.net = new PeerNet(world, this);
        this.setups = new Setups(random, members, lean);
        this.leavers = new Leavers(world, links, net, hosts);
        this.workload = new Workload(world, leavers, lean);
        if (workload.fillsUp()) setups.quotaBytes(QUOTA_BYTES);
        this.faults = new Faults(world, this, net, members, lean);
        this.steps = new StepChecks(new AutopilotCheck(faults.counts().keySet(), workload.fillsUp()));
        this.autopilot = new AutopilotSettings(Seeds.mode(seed), PATIENCE_NANOS);
        this.audit = Seeds.audits(seed) ? new AuditCheck(world) : null;
        this.retention =
                new RetentionCheck(world, workload.records(), workload.fillsUp() && autopilot.mode() == Mode.FULL);
    }

    /** Runs the simulation. Any violation is returned in the report. */
    Report run() {
        long began = cpuNanos();
        Violation violation = null;
        try {
            live();
        } catch (Violation found) {
            violation = found;
        } catch (RuntimeException failed) {
            violation = new Violation("simulator", "internal failure: " + failed, failed);
        }
        if (violation != null) world.note(String.valueOf(violation.getMessage()));
        return new Report(
                seed,
                setups.members(),
                world.trace().hash(),
                world.trace().events(),
                workload.records().completedCount(),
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

    private void live() {
        world.note("autopilot " + autopilot.mode().label());
        for (int number = 1; number <= setups.members(); number++) hosts.add(newHost());
        for (Host host : hosts) world.after(random.nextLong(SECOND / 2), () -> restart(host));
        workload.start();
        long faultsEndNanos = nanos - CALM_NANOS - (lean ? 0 : MINORITY_NANOS);
        faults.start(faultsEndNanos);
        world.runUntil(faultsEndNanos);
        if (!lean && setups.members() >= 3 && random.nextBoolean()) {
            withoutMinority();
        } else {
            world.runUntil(nanos - CALM_NANOS);
        }
        faults.end();
        world.note("calm");
        calm();
        workload.records().stop();
        settle();
        world.runUntil(world.now() + 6 * SECOND); // lets slow and disconnected watchers catch up
        KvHistory history = FinalChecks.check(
                workload.records(),
                retention.completed(workload.auditors().getFirst()),
                Faults.driftMax(),
                steadyNanos,
                setups.electionNanos());
        revision = history.revision();
        if (audit != null) audit.judge(history);
        if (!endToEnd) {
            WholeState.judgeAll(world, hosts);
            judgeLeftovers();
        }
        Records records = workload.records();
        world.note(records.claims().claims().size() + " locks and leads, "
                + records.rights().periods().size() + " changes of rights, full "
                + records.spaces().times().size() + " times");
    }

    /**
     * Heals everything except a minority, which is broken for a while. Every other member must respond and keep
     * responding.
     */
    private void withoutMinority() {
        faults.end();
        long deadline = world.now() + SETTLE_NANOS_MAX;
        while (faults.operating()) {
            if (world.now() > deadline) throw new Violation("liveness", "an operator action did not finish");
            world.runUntil(world.now() + STEP_NANOS);
        }
        List<Insistent> asking = new ArrayList<>();
        for (Host host : faults.breakMinority(MINORITY_NANOS)) {
            Insistent client = new Insistent(world, host, links.client(workload.clients() + 1 + host.number(), host));
            client.next();
            asking.add(client);
        }
        world.runUntil(world.now() + MINORITY_NANOS);
        for (Insistent client : asking) client.end(SILENCE_ELECTIONS_MAX * setups.electionNanos());
        nanos = world.now() + CALM_NANOS;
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
        world.runUntil(nanos);
        before.forEach((kind, count) -> {
            long deadline = nanos + CALM_NANOS;
            while (records.completedCount(kind) - count < answersMin(kind)) {
                // Freeing space in a full database is time-bounded; exceeding that bound is a separate violation.
                if (records.spaces().isFull()) deadline = Math.min(world.now() + CALM_NANOS, nanos + SETTLE_NANOS_MAX);
                if (world.now() > deadline) {
                    throw new Violation(
                            "liveness",
                            "only " + (records.completedCount(kind) - count) + " responses for clients of kind " + kind
                                    + " in the " + (world.now() - nanos + CALM_NANOS) / SECOND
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
            for (int client = 1; client <= clients(); client++) {
                link(client, host).cut(true);
                Check.present(host.life()).breakCalls(link(client, host), STEP_NANOS);
            }
        }
        for (Host host : hosts) Leftovers.check(world, host);
    }

    /** Waits until all members have reached and reported the same state. */
    private void settle() {
        long deadline = world.now() + SETTLE_NANOS_MAX;
        while (!settled()) {
            if (world.now() > deadline)
                throw new Violation(
                        "liveness",
                        "not settled: " + WholeState.describe(hosts) + ", leases live "
                                + workload.records().leasesLive() + ", watched " + workload.knownRevision());
            world.runUntil(world.now() + STEP_NANOS);
        }
        HashRound round = new HashRound(world, leavers, workload.hashes(), hosts);
        while (!round.done()) {
            if (world.now() > deadline) throw new Violation("liveness", "members did not return their hashes");
            world.runUntil(world.now() + STEP_NANOS);
        }
    }

    private boolean settled() {
        if (faults.operating()) return false;
        if (workload.records().leasesLive() || workload.records().spaces().isFull()) return false;
        long applied = -1;
        long newest = -1;
        for (Host host : hosts) {
            Life life = host.life();
            if (life == null || !life.member().health().isReady() || !retention.isDone(life)) return false;
            long index = life.member().published().appliedIndex();
            if (applied >= 0 && applied != index) return false;
            applied = index;
            newest = life.member().published().kv().revision();
        }
        return workload.knownRevision() >= newest;
    }

    @Override
    public List<Host> hosts() {
        return hosts;
    }

    @Override
    public @Nullable Host leader() {
        return leader;
    }

    @Override
    public void restart(Host host) {
        if (host.isUp()) return;
        if (!hosts.contains(host)) return;
        MemberSetup setup = setups.of(host.number());
        world.note("start host " + host.number());
        if (lean) host.bounds(Bounds.tight(random));
        host.start(setup);
    }

    @Override
    public void flags(Host host, List<Host> named, boolean existing) {
        setups.flags(host.number(), named.stream().map(Host::number).toList(), existing);
    }

    @Override
    public void nameOnlyItself(Host host) {
        setups.nameOnlyItself(host.number(), hosts().stream().map(Host::number).toList());
    }

    @Override
    public boolean namesOnlyItself(Host host) {
        return setups.of(host.number()).cluster().initialCluster().size() == 1;
    }

    @Override
    public boolean namesAPeer(Host host) {
        Collection<List<String>> named =
                setups.of(host.number()).cluster().initialCluster().values();
        return hosts.stream().anyMatch(other -> other != host && named.contains(List.of(peerUrl(other))));
    }

    @Override
    public Host succeed(Host old) {
        Host fresh = newHost();
        setups.inherit(fresh.number(), old.number());
        hosts.add(fresh);
        flags(fresh, hosts, true);
        restart(fresh);
        return fresh;
    }

    @Override
    public void move(Host host) {
        setups.move(host.number());
        flags(host, hosts, true);
    }

    @Override
    public Host newHost() {
        try {
            Host host = new Host(world, ++hostsMade, net, this);
            host.compaction(retention.policy());
            host.autopilot(autopilot);
            faults.know(host);
            return host;
        } catch (IOException failed) {
            throw new IllegalStateException("I/O failed on an empty disk", failed);
        }
    }

    @Override
    public String peerUrl(Host host) {
        return setups.address(host.number());
    }

    @Override
    public void joinFlags(Host host, List<Member> members) {
        setups.join(host.number(), members);
    }

    @Override
    public void join(Host host) {
        hosts.add(host);
        restart(host);
    }

    @Override
    public void retire(Host host) {
        world.note("host " + host.number() + " is out of service");
        hosts.remove(host);
        if (leader == host) leader = null;
        leavers.leave(host);
    }

    @Override
    public void cutOff(Host host) {
        world.note("host " + host.number() + " is cut off");
        leavers.cutOff(host);
    }

    @Override
    public int clients() {
        return workload.clients();
    }

    @Override
    public ClientLink link(int client, Host host) {
        return links.client(client, host);
    }

    @Override
    public @Nullable AuditLog auditLog(Host host) {
        return audit == null ? null : audit.open(host);
    }

    @Override
    public void started(Life life) {
        world.note("started host " + life.host().number());
        retention.look(life);
        if (endToEnd) return;
        faults.started(life.host());
        steps.started(life);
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
        retention.changed(batches);
        if (audit != null) audit.changed(life, batches);
        if (!endToEnd) invariants.changed(life, batches);
    }

    @Override
    public void sent(Life life, Message message) {
        faults.sent(life, message);
        situations.sent(life, message);
        if (!endToEnd) steps.sent(life, message, world.now());
    }

    @Override
    public void received(Life life, Message message) {
        situations.received(life, message);
        if (!endToEnd) steps.received(life, message, world.now());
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
        retention.look(life);
        situations.turned(life);
        if (!endToEnd) steps.turned(life);
        if (life.member().autopilot().count(Action.DISARM) > 0)
            workload.records().spaces().doubt();
        if (!invariants.look(life, !endToEnd)) return;
        situations.note(Situation.NEW_LEADER, life, leaderChanges++ > 0);
        situations.note(
                Situation.ELECTION_WITHOUT_PRE_VOTE,
                life,
                !life.member().setup().timing().preVote());
        if (!endToEnd) Leavers.judge(life);
        steadyNanos = Math.max(steadyNanos, world.now());
        leader = hosts.contains(life.host()) ? life.host() : null;
        world.note("leader host " + life.host().number() + " term "
                + life.member().raft().leadership().term());
    }

    @Override
    public void died(Life life, Throwable why) {
        world.note("host " + life.host().number() + " died: " + why);
        invariants.forget(life);
        situations.died(life, why);
        if (!faults.died(life, why) && !endToEnd) {
            throw new Violation(
                    "crash", "host " + life.host().number() + " crashed without an injected fault: " + why, why);
        }
    }
}
