package io.binnacle.sim.fault;

import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.safety.guard.Amnesia;
import io.binnacle.sim.fault.DiskTrouble.Failure;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** The faults that change who the members are. One runs at a time, and only an {@link Overlap} has several changes. */
final class MembershipFaults {

    private static final long SECOND = 1_000_000_000L;
    private static final int OPERATIONS_BEFORE_CRASH_MAX = 30;

    private enum Procedure {
        NONE,
        CHANGE,
        OVERLAP,
        DISASTER
    }

    private final World world;
    private final Cluster cluster;
    private final Faults faults;
    private final NetworkFaults network;
    private final SplittableRandom random;
    private final Incidents incidents;
    private final boolean mayFork;

    /** The wipe or rollback that is under way, or null. */
    private @Nullable AmnesiaFault loss;

    private Procedure underWay = Procedure.NONE;

    MembershipFaults(Cluster cluster, Faults faults, NetworkFaults network, SplittableRandom random, boolean mayFork) {
        this.mayFork = mayFork;
        this.world = cluster.world;
        this.cluster = cluster;
        this.faults = faults;
        this.network = network;
        this.random = random;
        this.incidents = new Incidents(world, cluster, this::crashSoon);
    }

    private void crashSoon(Host host) {
        if (host.isUp() && !faults.isOver())
            faults.trouble(host).arm(Failure.POWER, random.nextInt(OPERATIONS_BEFORE_CRASH_MAX));
    }

    boolean isUnderWay() {
        return underWay != Procedure.NONE;
    }

    boolean inDisaster() {
        return underWay == Procedure.DISASTER;
    }

    /** Returns what the procedure must run when it is done. */
    private Runnable begin(Procedure procedure) {
        underWay = procedure;
        return () -> {
            underWay = Procedure.NONE;
            loss = null;
        };
    }

    /** A member with a damaged log needs an operator, who does one thing at a time. */
    boolean allowsFlips() {
        return !inDisaster() && cluster.orchestrator() == null;
    }

    boolean keepsDown(Host host) {
        return loss != null && loss.keepsDown(host);
    }

    boolean explains(Host host, Throwable why) {
        String text = String.valueOf(why.getMessage());
        boolean flagsOutdated = text.startsWith(Faults.OTHER_MEMBERS) || text.endsWith(Faults.NO_ANSWER);
        if (cluster.isStray(host)) return why instanceof Amnesia || why instanceof StartError;
        if (inDisaster() && text.contains("but the old cluster still serves")) return true;
        return (underWay == Procedure.OVERLAP && flagsOutdated) || (loss != null && loss.explains(host, why));
    }

    FaultKind insteadOf(FaultKind kind, Host host) {
        return faults.hasTime() ? incidents.insteadOf(kind, host) : kind;
    }

    /** One member is replaced at a time, and only if that can finish before the fault-free phase. */
    private boolean mayReplace() {
        return !isUnderWay() && cluster.hosts().size() >= 3 && faults.hasTime();
    }

    boolean replace(Host host) {
        if (host.life() == null || !mayReplace()) return false;
        replace(host, host.member().id());
        return true;
    }

    private void replace(Host host, long id) {
        SplittableRandom chance = world.stream("replacement-" + host.number());
        new Operator(cluster, chance).replace(host, id, begin(Procedure.CHANGE));
    }

    boolean loseMemory(Host host, FaultKind kind) {
        if (!host.isReady() || !mayReplace()) return false;
        loss = new AmnesiaFault(cluster, faults, incidents, kind, host, begin(Procedure.CHANGE));
        loss.begin();
        return true;
    }

    /** A repair needs a majority of the others, so the members stay the same until it is done. */
    boolean rot(Host host) {
        if (!host.repairs() || !DatabaseDamage.serves(host) || faults.operating() || !mayReplace()) return false;
        boolean running = random.nextBoolean();
        if (!(running || faults.kill(host, false)) || !DatabaseDamage.page(host, random)) return false;
        if (running) host.rottenUntilNanos = Long.MAX_VALUE;
        Runnable done = begin(Procedure.CHANGE);
        world.after(running ? random.nextLong(3 * SECOND) : 0, () -> {
            if (running) faults.kill(host, false); // its start finds the page, if no request has
            world.await(() -> DatabaseDamage.serves(host), () -> {
                host.flipped = !DatabaseDamage.faults(host.disk(), _ -> {}).isEmpty();
                // A slow client has yet to read the last answers of the damaged process.
                if (running && !host.flipped) host.rottenUntilNanos = world.now() + SECOND;
                done.run();
            });
        });
        return true;
    }

    boolean beginIncident(Host host, FaultKind kind) {
        if (!host.votes() || !mayReplace()) return false;
        incidents.begin(kind, host, begin(Procedure.CHANGE));
        return true;
    }

    boolean beginDisaster(Host host, FaultKind kind) {
        boolean flipped =
                cluster.hosts().stream().anyMatch(each -> faults.trouble(each).flipped() != null);
        if (!mayFork || faults.operating() || !faults.hasTime() || !host.votes() || flipped) return false;
        if (kind == FaultKind.FLIPPED_VALUE && !mayReplace()) return false;
        Runnable done = begin(Procedure.DISASTER);
        Disaster its = new Disaster(world, cluster, faults, world.stream("disaster-" + world.now()), done);
        switch (kind) {
            case STRANGER -> its.stranger(host);
            case STANDBY -> its.standby();
            case FORCE -> its.force(host);
            case RESTORE ->
                cluster.backUp(backup -> world.after(random.nextLong(8 * SECOND), () -> its.restore(backup)));
            case FLIPPED_VALUE -> cluster.backUp(backup -> new FlippedValue(its, host, backup).begin());
            default -> new SiteRollback(its).begin();
        }
        return true;
    }

    boolean mayRejoin(Host host) {
        if (faults.trouble(host).flipped() == null) return true;
        if (loss == null || !loss.hasStruck(host)) {
            if (faults.isOver() || !mayReplace()) return false;
            Runnable done = begin(Procedure.CHANGE);
            world.after(0, () -> incidents.awaitReturn(host, done));
        }
        faults.trouble(host).flipped(null);
        return true;
    }

    boolean reshape(Host host) {
        if (isUnderWay() || host.life() == null || !faults.hasTime()) return false;
        new Reshaping(cluster, host, this::aloneWithLeader, begin(Procedure.CHANGE)).begin();
        return true;
    }

    boolean overlap() {
        if (isUnderWay() || !faults.hasTime()) return false;
        new Overlap(cluster, begin(Procedure.OVERLAP)).begin();
        return true;
    }

    /** Isolates the leader with a learner. The two together cannot commit anything. */
    private void aloneWithLeader(Host learner) {
        Host leader = cluster.leader();
        if (faults.isOver() || leader == null) return;
        for (Host other : cluster.hosts()) {
            if (other == leader || other == learner) continue;
            network.cut(leader, other, true);
            network.cut(learner, other, true);
        }
    }

    /** Half of the corrupted members are replaced, if time allows; the others have their bit restored. */
    boolean replaceBroken(Host host, BitFlip flip) {
        if (faults.isOver() || !mayReplace() || random.nextBoolean()) return false;
        cluster.keepDown(host, false);
        replace(host, flip.member());
        return true;
    }
}
