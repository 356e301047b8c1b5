package io.binnacle.sim.fault;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.Json;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.guard.Amnesia;
import io.binnacle.member.start.StartError;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * An operator empties one member's directory or puts an old one back, and starts it. Mostly this comes at the worst
 * time: the members that share its newest writes are down, and the others lag. A member that does not come back by
 * itself is replaced, unless its autopilot must do that.
 *
 * <p>It leaves out what nobody can know: a wipe before the others have stored that the member ever ran, a rollback to a
 * time later than what they know of it, and a lone founder that no peer can call.
 */
final class MemoryLoss {

    private static final long SECOND = 1_000_000_000L;
    private static final Path GUARD = Path.of("/d/data/member/guard.json");

    /** What this needs of the other faults. */
    interface Stage {
        /** Whether the time for faults is over. */
        boolean isOver();

        /** Whether a bit of the host's log is flipped. */
        boolean isDamaged(Host host);

        /** Kills the process, and restarts it after this time. */
        void takeDown(Host host, long nanos);

        /** Lets the host's new disk have faults, and starts the process. */
        void startAnew(Host host);

        /** Calls {@link #done} once the host's member votes again. */
        void awaitReturn(Host host, boolean wiped);

        /** Reports that the cluster is whole again. */
        void done();
    }

    private final World world;
    private final Cluster cluster;
    private final PeerNet net;
    private final SplittableRandom random;
    private final Stage stage;
    private final FaultKind kind;
    private final Host victim;
    private final LocalMember before;
    private final List<Host> others;
    private @Nullable SimDisk image;
    private boolean struck;
    private boolean givenUp;

    /** The victim must be serving, and one of at least three voters. */
    MemoryLoss(World world, Cluster cluster, PeerNet net, Stage stage, FaultKind kind, Host victim) {
        this.world = world;
        this.cluster = cluster;
        this.net = net;
        this.random = world.stream("memory-loss-" + world.now());
        this.stage = stage;
        this.kind = kind;
        this.victim = victim;
        this.before = Check.present(victim.life()).member();
        this.others = new ArrayList<>(cluster.hosts());
        others.remove(victim);
        Collections.shuffle(others, random);
    }

    void begin() {
        long applied = before.published().appliedIndex();
        long last = before.raft().admission().lastIndex();
        if (kind != FaultKind.WIPE) {
            image = victim.image();
            if (stage.isDamaged(victim) || guardFile(image) == null) {
                stage.done();
                return;
            }
        }
        switch (kind) {
            case WIPE -> await(new ArrayList<>(others), host -> storedIndex(host) >= applied);
            case ROLLBACK -> await(new ArrayList<>(others), host -> knownIndex(host) > last);
            default -> world.after(random.nextLong(2 * SECOND), this::prepare);
        }
    }

    private void await(List<Host> ignorant, Predicate<Host> knows) {
        ignorant.removeIf(knows);
        if (ignorant.isEmpty() || stage.isOver()) {
            prepare();
        } else {
            world.after(SECOND / 2, () -> await(ignorant, knows));
        }
    }

    private static long storedIndex(Host host) {
        Life life = host.life();
        return life == null ? 0 : life.member().database().backend().consistentIndex();
    }

    /** How far a host's disk knows the victim to have come. */
    private long knownIndex(Host host) {
        SimDisk disk = host.image();
        disk.powerLoss(random);
        Json guard = guardFile(disk);
        return guard == null
                ? 0
                : Objects.requireNonNullElse(
                        guard.get("applied").get(Member.hex(before.id())).whole(), 0L);
    }

    private static @Nullable Json guardFile(SimDisk disk) {
        try {
            if (!disk.exists(GUARD)) return null;
            try (DiskFile file = disk.open(GUARD, Disk.Open.READ)) {
                ByteBuffer content = ByteBuffer.allocate(Math.toIntExact(file.size()));
                file.read(0, content);
                return Json.parse(Bytes.copyOf(content.flip()));
            }
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }

    /** Lets as many members lag as the cluster can spare, then takes down the rest. */
    private void prepare() {
        if (stage.isOver() || random.nextInt(4) == 0) {
            strike();
            return;
        }
        List<Host> lagging = others.subList(0, others.size() / 2);
        cut(lagging, true);
        world.after(SECOND + random.nextLong(3 * SECOND), () -> {
            cut(lagging, false);
            if (!stage.isOver()) {
                for (Host host : others.subList(lagging.size(), others.size())) {
                    stage.takeDown(host, 2 * SECOND + random.nextLong(4 * SECOND));
                }
            }
            strike();
        });
    }

    private void cut(List<Host> lagging, boolean now) {
        for (Host one : lagging) {
            for (Host other : cluster.hosts()) {
                if (lagging.contains(other)) continue;
                net.cut(one, other, now);
                net.cut(other, one, now);
            }
        }
    }

    private void strike() {
        if (stage.isOver()) {
            stage.done();
            return;
        }
        struck = true;
        victim.kill(false);
        if (image == null) {
            wipe();
        } else {
            if (kind == FaultKind.STALE_COPY) image.renewFiles();
            victim.replaceDisk(image);
        }
        world.note("host " + victim.number() + " has lost its memory: " + kind);
        stage.startAnew(victim);
        if (victim.rejoins()) {
            stage.awaitReturn(victim, image == null);
        } else {
            world.after(3 * SECOND + random.nextLong(4 * SECOND), this::repair);
        }
    }

    private void wipe() {
        try {
            victim.replaceDisk();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        if (victim.rejoins() && !cluster.namesAPeer(victim)) cluster.flags(victim, cluster.hosts(), true);
        switch (random.nextInt(3)) {
            case 0 -> cluster.flags(victim, List.of(victim), false);
            case 1 -> cluster.flags(victim, cluster.hosts(), true);
            default -> {} // the flags of its first start
        }
    }

    private void repair() {
        Life life = victim.life();
        if (image != null && life != null && life.member().health().isReady()) {
            stage.done();
            return;
        }
        givenUp = true;
        victim.kill(false);
        new Replacement(world, cluster, random, victim, before.id(), stage::done).begin();
    }

    /** Whether a host must stay down for now. */
    boolean keepsDown(Host host) {
        if (host != victim || !struck) return false;
        if (givenUp) return true;
        return image == null
                && cluster.namesOnlyItself(victim)
                && others.stream().noneMatch(other -> other.life() != null && net.reaches(other, victim));
    }

    /** Whether this is the victim, refusing to go on. No other member may. */
    boolean explains(Host host, Throwable why) {
        return hasStruck(host) && (why instanceof Amnesia || why instanceof StartError);
    }

    boolean hasStruck(Host host) {
        return struck && host == victim;
    }
}
