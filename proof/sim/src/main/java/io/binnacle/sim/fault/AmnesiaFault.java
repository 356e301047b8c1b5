package io.binnacle.sim.fault;

import io.binnacle.base.json.Json;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.safety.guard.Amnesia;
import io.binnacle.member.state.commands.Member;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An operator empties one member's directory, or puts an old one back.
 *
 * <ol>
 *   <li>For a wipe or a rollback, wait until the peers have stored enough of the victim's progress to detect it.
 *   <li>In three cases of four, let some peers lag and take down the rest, which have the victim's newest writes.
 *   <li>Replace the victim's disk, and start it. A wiped victim whose flags name only itself runs only while a peer
 *       can call it and be called back, since it may otherwise take itself for a new cluster's founder. Or it
 *       starts at once, perhaps with a new token, and the clients avoid it.
 *   <li>In mode {@code full}, wait until it votes again. Otherwise replace it, unless it has caught up by itself.
 * </ol>
 */
final class AmnesiaFault {

    private static final long SECOND = 1_000_000_000L;

    private final World world;
    private final Cluster cluster;
    private final SplittableRandom random;
    private final Faults faults;
    private final Incidents incidents;
    private final Runnable done;
    private final FaultKind kind;
    private final Host victim;
    private final LocalMember before;
    private final List<Host> others;
    private @Nullable SimDisk image;
    private boolean struck;

    /** The victim must be serving, and one of at least three voters. {@code done} runs once all serve again. */
    AmnesiaFault(Cluster cluster, Faults faults, Incidents incidents, FaultKind kind, Host victim, Runnable done) {
        this.world = cluster.world;
        this.cluster = cluster;
        this.random = world.stream("memory-loss-" + world.now());
        this.faults = faults;
        this.incidents = incidents;
        this.done = done;
        this.kind = kind;
        this.victim = victim;
        this.before = victim.member();
        this.others = new ArrayList<>(cluster.hosts());
        others.remove(victim);
        Collections.shuffle(others, random);
    }

    void begin() {
        long applied = before.published().appliedIndex();
        long last = before.raft().filter().lastIndex();
        if (kind != FaultKind.WIPE) {
            image = victim.image();
            if (faults.trouble(victim).flipped() != null || guardFile(image) == null) {
                done.run();
                return;
            }
        }
        switch (kind) {
            case WIPE -> await(new ArrayList<>(others), host -> storedIndex(host) >= applied);
            case ROLLBACK -> await(new ArrayList<>(others), host -> knownIndex(host) > last);
            default -> world.after(random.nextLong(2 * SECOND), this::prepare);
        }
    }

    private void await(List<Host> unaware, Predicate<Host> knows) {
        unaware.removeIf(knows);
        if (unaware.isEmpty() || faults.isOver()) {
            prepare();
        } else {
            world.after(SECOND / 2, () -> await(unaware, knows));
        }
    }

    private static long storedIndex(Host host) {
        Life life = host.life();
        return life == null ? 0 : life.member().database().backend().consistentIndex();
    }

    /** The victim's applied index, as this host would remember it after a power cut. */
    private long knownIndex(Host host) {
        SimDisk disk = host.image();
        disk.powerLoss(random);
        Json guard = guardFile(disk);
        return guard == null
                ? 0
                : Objects.requireNonNullElse(
                        guard.get("applied").get(Member.hex(before.id())).whole(), 0L);
    }

    static @Nullable Json guardFile(SimDisk disk) {
        try {
            return disk.exists(Host.GUARD) ? Json.parse(disk.read(Host.GUARD, 1 << 20)) : null;
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Lets as many members lag as the cluster can spare, then takes down the rest. */
    private void prepare() {
        if (faults.isOver() || random.nextInt(4) == 0) {
            strike();
            return;
        }
        List<Host> lagging = others.subList(0, others.size() / 2);
        cut(lagging, true);
        world.after(SECOND + random.nextLong(3 * SECOND), () -> {
            cut(lagging, false);
            if (!faults.isOver()) {
                for (Host host : others.subList(lagging.size(), others.size())) {
                    takeDown(host, 2 * SECOND + random.nextLong(4 * SECOND));
                }
            }
            strike();
        });
    }

    private void takeDown(Host host, long nanos) {
        if (host.life() == null) return;
        faults.trouble(host).heal();
        host.kill(false);
        faults.unlessOver(nanos, () -> faults.restart(host));
    }

    private void cut(List<Host> lagging, boolean now) {
        List<Host> rest = new ArrayList<>(cluster.hosts());
        rest.removeAll(lagging);
        for (Host host : lagging) cluster.net.separate(host, rest, now);
    }

    private void strike() {
        if (faults.isOver()) {
            done.run();
            return;
        }
        struck = true;
        victim.kill(false);
        if (image == null) drawFlags();
        if (image != null && kind == FaultKind.STALE_COPY) image.renewFiles();
        faults.replaceDisk(victim, image);
        world.note("host " + victim.number() + " has lost its memory: " + kind);
        faults.restart(victim);
        stopWhileUnwarned();
        if (!victim.rejoins()) {
            world.after(3 * SECOND + random.nextLong(4 * SECOND), this::repair);
        } else if (image == null) {
            incidents.awaitReturn(victim, done);
        } else { // no member is added meanwhile, since a new voter could not tell that the victim's disk is old
            world.await(victim::votes, done);
        }
    }

    private void stopWhileUnwarned() {
        Life life = victim.life();
        if (faults.isOver() || (life != null && life.member().membership().voters() > 1)) return;
        if (keepsDown(victim)) takeDown(victim, 0);
        world.after(SECOND / 10, this::stopWhileUnwarned);
    }

    /** A wiped member starts with the flags of its first start, or with those of another guess. */
    private void drawFlags() {
        Setups setups = cluster.setups();
        boolean namesAPeer = !Collections.disjoint(
                setups.flags(victim).cluster.values(), setups.naming(others).values());
        int guess = random.nextInt(3);
        if (guess == 0) {
            setups.nameOnlyItself(victim, cluster.hosts());
            if (victim.rejoins() || setups.hasSoleFounder() || random.nextBoolean()) return;
            cluster.disown(victim);
            if (random.nextBoolean()) setups.flags(victim).token = "other";
        } else if (guess == 1 || (victim.rejoins() && !namesAPeer)) {
            setups.name(victim, setups.naming(cluster.hosts()), true);
        }
    }

    private void repair() {
        if (image != null && victim.isReady()) {
            done.run();
            return;
        }
        cluster.keepDown(victim, false);
        new Operator(cluster, random).replace(victim, before.id(), done);
    }

    /** Whether a host must stay down for now. */
    boolean keepsDown(Host host) {
        return hasStruck(host)
                && image == null
                && !cluster.isStray(victim)
                && cluster.setups().flags(victim).cluster.size() == 1
                && others.stream().noneMatch(this::canWarnVictim);
    }

    private boolean canWarnVictim(Host peer) {
        return peer.life() != null && cluster.net.reaches(peer, victim) && cluster.net.reaches(victim, peer);
    }

    /** Whether a process has exited because it is the victim and has detected its loss. */
    boolean explains(Host host, Throwable why) {
        return hasStruck(host) && (why instanceof Amnesia || why instanceof StartError);
    }

    boolean hasStruck(Host host) {
        return struck && host == victim;
    }
}
