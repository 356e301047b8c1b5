package io.binnacle.sim.fault;

import io.binnacle.io.WaitSignal;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A whole site goes back to images of its disks, or to copies of its files.
 *
 * <ul>
 *   <li>Images of one moment hold every write that was acknowledged by then. The members start in turn, and a minority
 *       stays away until the others serve, by themselves or after {@code binnacle stop-waiting}.
 *   <li>Images of different ages lose only what no disk has. That needs members who have heard of each other's
 *       progress and start together, so it waits for the other faults to end.
 * </ul>
 */
final class SiteRollback {

    private static final long SECOND = 1_000_000_000L;
    /** Members tell each other of their progress every 2 s, and store that within 2 s. */
    private static final long NOTICED_NANOS = 5 * SECOND;

    private final Disaster disaster;
    private final World world;
    private final Cluster cluster;
    private final SplittableRandom random;
    private final List<Host> hosts;
    private final boolean copies;
    private final Map<Host, SimDisk> images = new HashMap<>();
    private boolean released;

    SiteRollback(Disaster disaster) {
        this.disaster = disaster;
        this.world = disaster.world();
        this.cluster = disaster.cluster();
        this.random = disaster.random();
        this.hosts = disaster.shuffledHosts();
        this.copies = random.nextBoolean();
    }

    void begin() {
        if (hosts.size() > 2 && random.nextInt(3) == 0) {
            world.await(() -> disaster.faults().isOver() && cluster.allVote(), this::ofDifferentAges);
            return;
        }
        long acknowledged = cluster.workload().records().seenRevision();
        hosts.forEach(this::image);
        world.after(random.nextLong(8 * SECOND), () -> {
            rollBack(acknowledged);
            int absent = Math.min(random.nextInt(3), (hosts.size() - 1) / 2);
            List<Host> present = hosts.subList(0, hosts.size() - absent);
            if (random.nextInt(4) == 0) present.forEach(this::signal);
            for (Host host : present) world.after(random.nextLong(4 * SECOND), () -> cluster.release(host));
            world.after((random.nextBoolean() ? random.nextLong(5, 15) : 120) * SECOND, () -> stopWaiting(present));
            world.await(() -> present.stream().allMatch(Host::votes), this::releaseAll);
        });
    }

    private void ofDifferentAges() {
        long nanos = NOTICED_NANOS;
        for (Host host : hosts.subList(0, 1 + random.nextInt(hosts.size()))) {
            world.after(nanos, () -> image(host));
            nanos += NOTICED_NANOS;
        }
        world.after(nanos, () -> {
            long newest = 1;
            for (Host host : hosts) {
                SimDisk disk = images.containsKey(host) ? images.get(host) : image(host);
                newest = Math.max(newest, Backup.hash(disk.fork(random.split())).getHashRevision());
            }
            rollBack(newest);
            releaseAll();
        });
    }

    private SimDisk image(Host host) {
        SimDisk image = host.image();
        image.powerLoss(random);
        if (copies) image.renewFiles();
        images.put(host, image);
        return image;
    }

    private void rollBack(long floor) {
        cluster.fork(floor, Long.MAX_VALUE);
        for (Host host : hosts) {
            cluster.keepDown(host, false);
            disaster.faults().replaceDisk(host, images.get(host));
            cluster.adopt(host);
        }
    }

    private void releaseAll() {
        released = true;
        hosts.forEach(cluster::release);
        world.await(cluster::allVote, disaster.done());
    }

    /** Repeats itself, since a member that crashes before it has caught up waits again. */
    private void stopWaiting(List<Host> present) {
        if (released) return;
        world.after(5 * SECOND, () -> stopWaiting(present));
        for (Host host : present) {
            if (host.waitsFor().contains(new WaitSignal(host.disk(), Host.DATA).command())) signal(host);
        }
    }

    private void signal(Host host) {
        WaitSignal signal = new WaitSignal(host.disk(), Host.DATA);
        world.note("host " + host.number() + " is told to stop waiting");
        disaster.faults().trouble(host).disarm();
        try {
            host.disk().rename(signal.draft(host.clock().wallMillis()), signal.path());
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
    }
}
