package io.binnacle.sim.fault;

import io.binnacle.base.Check;
import io.binnacle.io.Agent;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.raft.Message;
import io.binnacle.sim.fault.DiskTrouble.Failure;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.World;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Injects faults by the clock, often on the leader, and on a {@link Trigger}. Heals each after a while. */
public final class Faults {

    private static final long SECOND = 1_000_000_000L;

    /** How a newcomer says that its flags name other members than the cluster has, or none that answers. */
    static final String OTHER_MEMBERS = "error validating peerURLs";

    static final String NO_ANSWER = "could not retrieve cluster information from the given URLs";

    /** The fraction by which a clock may run fast or slow. */
    public static final double DRIFT_MAX = 0.04;

    private static final long LONG_SYNC_NANOS = 11 * SECOND;

    private final World world;
    private final Cluster cluster;
    private final PeerNet net;
    private final SplittableRandom random;
    private final Map<Host, DiskTrouble> troubles = new HashMap<>();
    private final Map<FaultKind, Integer> counts = new EnumMap<>(FaultKind.class);
    private final boolean lean;
    private final Weather weather;
    private final NetworkFaults network;
    private final MembershipFaults membership;
    /** Null if the cluster starts on data from its own release. */
    private final @Nullable OlderData older;

    private boolean over = true;
    private long calmNanos;
    /** No trigger is taken before this time, so the founders start undisturbed and a burst of messages counts once. */
    private long triggerNanos = 3 * SECOND;

    /**
     * Creates a cluster's fault injector. Nothing is injected before {@link #start}.
     *
     * @param founders 0 for a StatefulSet
     * @param mayFork whether the seed's checks can follow a history that forks
     */
    public Faults(World world, Cluster cluster, PeerNet net, int founders, boolean lean, boolean mayFork) {
        this.lean = lean;
        this.net = net;
        this.world = world;
        this.cluster = cluster;
        this.random = world.stream("faults");
        this.weather = Weather.of(world, founders, lean);
        this.network = new NetworkFaults(cluster, net, random, cure -> unlessOver(duration(), cure));
        this.membership = new MembershipFaults(cluster, this, network, random, mayFork);
        this.older = founders > 0 && random.nextInt(lean ? 16 : 4) == 0 ? new OlderData(cluster, this) : null;
    }

    /** Whether a seed draws any of these kinds. */
    public static boolean drawsAny(Set<FaultKind> kinds, long seed, int founders, boolean lean) {
        Weather weather = Weather.of(new World(seed, null), founders, lean);
        return !Collections.disjoint(kinds, weather.ofOne()) || !Collections.disjoint(kinds, weather.ofMany());
    }

    /** How often each kind happened. */
    public Map<FaultKind, Integer> counts() {
        return counts;
    }

    /** Registers a host and its disk. */
    public void know(Host host) {
        DiskTrouble trouble = new DiskTrouble(world.stream("disk-trouble-" + host.number()), this::isOver);
        troubles.put(host, trouble);
        host.disk().faults(trouble);
    }

    /** Stops all members gracefully and schedules their restart. */
    void stopForOlderData() {
        for (Host host : List.copyOf(cluster.hosts())) stop(host);
        counts.merge(FaultKind.OLDER_DATA, 1, Integer::sum);
        world.note("all members begin anew on older data");
    }

    /** Starts injecting faults; {@code calmNanos} is the time by which they must stop. */
    public void start(long calmNanos) {
        this.calmNanos = calmNanos;
        over = false;
        if (older != null) older.begin();
        world.after(SECOND + random.nextLong(weather.gapNanosMax()), () -> next(calmNanos));
    }

    private void next(long untilNanos) {
        if (world.now() >= untilNanos) return;
        strike(victim());
        world.after(SECOND / 5 + random.nextLong(weather.gapNanosMax()), () -> next(untilNanos));
    }

    /** Sees a message leave. If it is a trigger, clients call both ends at once, and a fault may strike one. */
    public void sent(Life sender, Message message) {
        if (over) return;
        Trigger trigger = Trigger.of(message);
        if (trigger == null) return;
        for (Host host : cluster.hosts()) {
            if (host == sender.host() || (host.life() != null && host.member().id() == message.to()))
                cluster.workload().visit(host);
        }
        if (world.now() < triggerNanos || !weather.triggers().contains(trigger) || random.nextInt(3) == 0) return;
        triggerNanos = world.now() + SECOND;
        long member = random.nextInt(3) == 0 ? sender.member().id() : message.to();
        for (Host host : cluster.hosts()) {
            if (host.life() != null && host.member().id() == member) strikeOnTrigger(host);
        }
    }

    /** A member whose agent was stalled often falls behind the others as well, or loses its leader. */
    private void strikeOnTrigger(Host host) {
        String lagging = weather.lagging();
        boolean stalls = lagging != null && hold(host, lagging, random.nextLong(2 * SECOND, 14 * SECOND));
        if (stalls) count(FaultKind.STANDSTILL, host);
        unlessOver(random.nextLong(stalls ? SECOND / 2 : SECOND / 500), () -> {
            if (!cluster.hosts().contains(host)) return;
            boolean isolated = stalls && random.nextInt(3) > 0 && network.isolate(host);
            if (isolated) count(FaultKind.ISOLATION, host);
            if (!isolated || random.nextBoolean()) strike(stalls ? victim() : host);
        });
    }

    /**
     * After faults have stopped, breaks a minority of the hosts again until the next {@link #end}.
     *
     * @param nanos how long they will stay broken
     * @return the remaining hosts, which must make progress without them
     */
    public List<Host> breakMinority(long nanos) {
        if (cluster.hosts().size() < 3) return cluster.hosts();
        counts.merge(FaultKind.BROKEN_MINORITY, 1, Integer::sum);
        return new BrokenMinority(world, net, random)
                .begin(cluster.hosts(), host -> trouble(host).slow(true), nanos);
    }

    /** Stops injecting faults and heals the active ones. */
    public void end() {
        over = true;
        net.heal();
        for (Host host : cluster.hosts()) {
            trouble(host).disarm();
            trouble(host).slow(false);
            host.resume();
            host.clock().drift(1);
            for (int client = 1; client <= cluster.workload().clients(); client++) {
                cluster.link(client, host).isCut = false;
            }
            restart(host);
        }
    }

    boolean isOver() {
        return over;
    }

    /** Whether a membership fault may still begin. Under Kubernetes none does. */
    boolean hasTime() {
        return cluster.orchestrator() == null && world.now() <= calmNanos - (lean ? 4 : 10) * SECOND;
    }

    DiskTrouble trouble(Host host) {
        return Check.present(troubles.get(host));
    }

    private Host victim() {
        Host leader = cluster.leader();
        if (leader != null && random.nextInt(5) < 2) return leader;
        return cluster.anybody(random);
    }

    private void strike(Host host) {
        List<FaultKind> kinds = cluster.hosts().size() > 1 && random.nextBoolean() ? weather.ofMany() : weather.ofOne();
        if (kinds.isEmpty()) return;
        FaultKind drawn = kinds.get(random.nextInt(kinds.size()));
        FaultKind kind = membership.insteadOf(drawn, host);
        boolean done = switch (kind) {
            case KILL -> kill(host, false);
            case POWER_LOSS -> kill(host, true);
            case POWER_LOSS_AT_WRITE -> arm(host, trouble -> trouble.arm(Failure.POWER, random.nextInt(30)));
            case KILL_AT_WRITE -> killAtWrite(host);
            case UNREADABLE -> arm(host, trouble -> trouble.arm(Failure.READ, random.nextInt(20)));
            case LONG_SYNC -> hang(host);
            case DISK_FULL -> arm(host, trouble -> trouble.arm(Failure.FULL, random.nextInt(20)));
            case FAILED_SYNC -> arm(host, trouble -> trouble.arm(Failure.SYNC, random.nextInt(10)));
            case STOP -> stop(host);
            case PLANNED_STOP -> depart(host);
            case BLACKOUT -> random.nextInt(3) == 0 && blackout();
            case PAUSE -> pause(host);
            case STANDSTILL -> holdAny(host);
            case SLOW_DISK -> slow(host);
            case POWER_LOSS_AHEAD -> slow(host) && failPowerAhead(host, random.nextLong(2 * SECOND), 100);
            case DRIFT -> drift(host);
            case CLOCK_JUMP -> jump(host);
            case CLIENT_CUT -> cutClient(host);
            case CUT -> network.cut(host, true);
            case ONE_WAY_CUT -> network.cut(host, false);
            case PARTITION -> network.partition();
            case ISOLATION -> network.isolate(host);
            case LOSS -> network.lose();
            case DELAY -> network.delay();
            case DUPLICATION -> network.duplicate();
            case REORDERING -> network.reorder();
            case TRANSFER -> transfer(host);
            case REPLACEMENT -> membership.replace(host);
            case RESHAPING -> membership.reshape(host);
            case OVERLAP -> membership.overlap();
            case BIT_FLIP -> flip(host);
            case ROT -> membership.rot(host);
            case WIPE, STALE_COPY, ROLLBACK -> membership.loseMemory(host, kind);
            case SUCCESSOR, NEW_ADDRESS, FORGOTTEN_LEARNER -> membership.beginIncident(host, kind);
            case STRANGER, STANDBY, FLIPPED_VALUE, RESTORE, FORCE, SITE_ROLLBACK ->
                membership.beginDisaster(host, kind);
            case SCALING, POD_DELETION, KUBERNETES_OUTAGE ->
                Check.present(cluster.orchestrator()).strike(kind, host);
            case OLDER_DATA, BROKEN_MINORITY -> false; // one-off faults, at the start and the end
        };
        if (done) count(kind, host);
    }

    /** Records that a fault has struck. */
    public void count(FaultKind kind, Host host) {
        counts.merge(kind, 1, Integer::sum);
        world.note("fault " + kind + " host " + host.number());
        world.after(0, () -> cluster.workload().visit(host));
    }

    private void restartLater(Host host) {
        unlessOver(
                SECOND / 10 + random.nextLong(random.nextInt(4) == 0 ? 10 * SECOND : 2 * SECOND), () -> restart(host));
    }

    void restart(Host host) {
        if (membership.keepsDown(host) && cluster.hosts().contains(host)) {
            world.after(SECOND / 2, () -> restart(host));
        } else {
            cluster.restart(host);
        }
    }

    boolean kill(Host host, boolean power) {
        if (!host.isUp()) return false;
        trouble(host).heal();
        host.kill(power);
        restartLater(host);
        return true;
    }

    /** Flips a bit in the log while its process is down. A member that detects it must report it. */
    private boolean flip(Host host) {
        if (trouble(host).flipped() != null || host.life() == null || !membership.allowsFlips()) return false;
        long member = host.member().id();
        kill(host, false);
        trouble(host).flipped(BitFlip.inLog(host.disk(), member, random));
        return trouble(host).flipped() != null;
    }

    private boolean blackout() {
        for (Host host : List.copyOf(cluster.hosts())) kill(host, true);
        return true;
    }

    private boolean stop(Host host) {
        if (host.life() == null) return false;
        trouble(host).heal();
        try {
            host.stop();
        } catch (Exception failed) {
            throw new IllegalStateException("host " + host.number() + " does not stop: " + failed, failed);
        }
        restartLater(host);
        return true;
    }

    private boolean depart(Host host) {
        Life life = host.life();
        if (life == null) return false;
        Runnable stop = () -> {
            if (!life.ended()) stop(host);
        };
        var _ = life.member().raft().depart(_ -> true).thenRun(() -> unlessOver(0, stop));
        unlessOver(life.member().raft().departureNanosMax(), stop);
        return true;
    }

    private boolean arm(Host host, Consumer<DiskTrouble> how) {
        if (!host.isUp()) return false;
        trouble(host).heal();
        how.accept(trouble(host));
        return true;
    }

    private boolean killAtWrite(Host host) {
        return switch (random.nextInt(4)) {
            case 0 -> arm(host, DiskTrouble::killProcessAtSnapshot) && network.isolate(host); // so that it needs one
            case 1, 2 -> arm(host, DiskTrouble::killProcessOnTrigger);
            default -> arm(host, trouble -> trouble.arm(Failure.PROCESS, random.nextInt(60)));
        };
    }

    private boolean pause(Host host) {
        host.pause(SECOND / 10 + random.nextLong(4 * SECOND));
        return true;
    }

    private boolean holdAny(Host host) {
        if (host.life() == null) return false;
        List<Agent> agents = host.life().agents();
        return hold(host, agents.get(random.nextInt(agents.size())).name(), SECOND / 10 + random.nextLong(4 * SECOND));
    }

    private boolean hold(Host host, String name, long nanos) {
        Life life = host.life();
        if (life == null) return false;
        for (Agent agent : life.agents()) {
            if (agent.name().equals(name)) life.hold(agent, nanos);
        }
        world.note("held up: " + name);
        return true;
    }

    private boolean slow(Host host) {
        trouble(host).slow(true);
        unlessOver(SECOND + random.nextLong(5 * SECOND), () -> trouble(host).slow(false));
        return true;
    }

    private boolean failPowerAhead(Host host, long nanos, int looks) {
        unlessOver(nanos, () -> {
            Life life = host.life();
            if (life == null || looks == 0) return;
            boolean ahead = life.member().published().appliedIndex()
                    > life.member().applying().durableIndex();
            var _ = ahead ? kill(host, true) : failPowerAhead(host, SECOND / 50, looks - 1);
        });
        return true;
    }

    /** Hangs a sync, unless it could outlast the fault phase. */
    private boolean hang(Host host) {
        if (host.life() == null || world.now() + LONG_SYNC_NANOS > calmNanos) return false;
        trouble(host).hangSync(true);
        world.after(SECOND, () -> trouble(host).hangSync(false));
        return true;
    }

    private boolean drift(Host host) {
        host.clock().drift(1 + DRIFT_MAX * (2 * random.nextDouble() - 1));
        return true;
    }

    private boolean jump(Host host) {
        host.clock().jumpWall(random.nextLong(-3_600_000, 3_600_000));
        return true;
    }

    private boolean cutClient(Host host) {
        ClientLink link = cluster.link(1 + random.nextInt(cluster.workload().clients()), host);
        if (link.isCut) return false;
        link.isCut = true;
        if (host.life() != null) host.life().breakCalls(link, SECOND);
        unlessOver(SECOND / 2 + random.nextLong(4 * SECOND), () -> link.isCut = false);
        return true;
    }

    /** Schedules a repair, which is skipped if the fault phase has ended by then. */
    void unlessOver(long nanos, Runnable cure) {
        world.after(nanos, () -> {
            if (!over) cure.run();
        });
    }

    private long duration() {
        return SECOND / 5
                + random.nextLong(random.nextInt(3) == 0 ? 3 * weather.lastsNanosMax() : weather.lastsNanosMax());
    }

    private boolean transfer(Host to) {
        Host leader = cluster.leader();
        if (leader == null || leader == to || leader.life() == null || to.life() == null) return false;
        leader.member().raft().transferLeadership(to.member().id());
        return true;
    }

    /** Whether an operator is still changing the cluster. */
    public boolean operating() {
        return membership.isUnderWay() || (older != null && !older.done());
    }

    /** Whether the cluster is in a disaster, from which it has yet to recover. */
    public boolean inDisaster() {
        return membership.inDisaster();
    }

    /** Gives a host a disk, which is empty if {@code image} is null. */
    void replaceDisk(Host host, @Nullable SimDisk image) {
        if (image == null) {
            host.replaceDisk();
        } else {
            host.replaceDisk(image);
        }
        know(host);
    }

    /** Whether a host that finds its data lost may rejoin. If not, it has a flipped bit, which is turned back. */
    public boolean mayRejoin(Host host) {
        return membership.mayRejoin(host);
    }

    /** Handles a process that exited on its own, and returns whether a fault explains it. Its host restarts later. */
    public boolean died(Life life, Throwable why) {
        if (why instanceof Life.Removed) {
            life.host().kill(false);
            return cluster.orchestrator() == null; // a pod stays, and waits to be deleted
        }
        return explained(life.host(), why);
    }

    /** Handles a process that failed to start, and returns whether a fault explains it. */
    public boolean notStarted(Host host, Throwable why) {
        boolean unanswered = String.valueOf(why.getMessage()).endsWith(NO_ANSWER);
        boolean joinsNobody =
                unanswered && cluster.hosts().stream().allMatch(other -> other == host || other.life() == null);
        boolean early = String.valueOf(why.getMessage()).startsWith(OTHER_MEMBERS) && !isKnown(host);
        return explained(host, why) || joinsNobody || early;
    }

    /** Whether a running member has applied the addition of this host. After a blackout, none may have yet. */
    private boolean isKnown(Host host) {
        return cluster.running()
                .flatMap(other -> other.membership().members().stream())
                .anyMatch(member -> member.peerUrls().contains(cluster.peerUrl(host)));
    }

    /** Called when a process has opened its files and is about to run. Checks that nothing is missing from its log. */
    public void started(Host host) {
        trouble(host).judgeFlip(host.disk());
    }

    private boolean explained(Host host, Throwable why) {
        DiskTrouble trouble = trouble(host);
        BitFlip flip = trouble.flipped();
        boolean explained =
                trouble.explains(why) || (flip != null && BitFlip.isNamed(why)) || membership.explains(host, why);
        boolean power = trouble.losesCache();
        boolean cached = trouble.struck() && !power;
        trouble.heal();
        host.kill(power);
        if (cached && !over) trouble.failPowerOnCache();
        if (flip != null) {
            if (membership.replaceBroken(host, flip)) return explained;
            flip.turnBack(host.disk());
            trouble.turnedBack();
        }
        if (over) {
            world.after(SECOND, () -> restart(host));
        } else {
            restartLater(host);
        }
        return explained;
    }
}
