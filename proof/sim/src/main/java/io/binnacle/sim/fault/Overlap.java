package io.binnacle.sim.fault;

import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Operators who know nothing of each other add and remove members at almost the same time, each through any member.
 * Each repeats its request until it succeeds, and is slow to start a new machine.
 */
final class Overlap {

    private static final long SECOND = 1_000_000_000L;

    private final Cluster cluster;
    private final SplittableRandom random;
    private final Operator operator;
    private final Runnable done;
    private int unfinished;

    /** Starts nothing yet. {@code done} runs once every change is made, and every newcomer serves. */
    Overlap(Cluster cluster, Runnable done) {
        this.cluster = cluster;
        this.random = cluster.world.stream("overlap-" + cluster.world.now());
        this.operator = new Operator(cluster, random, random.nextLong(3 * SECOND));
        this.done = done;
    }

    void begin() {
        List<Host> running = new ArrayList<>(cluster.hosts());
        running.removeIf(host -> host.life() == null);
        long windowNanos = SECOND >> random.nextInt(12);
        int members = cluster.hosts().size();
        for (int left = 2 + random.nextInt(2); left > 0; left--) {
            if (members < Cluster.MEMBERS_MAX && (running.isEmpty() || random.nextBoolean())) {
                members++;
                after(random.nextLong(windowNanos), this::add);
            } else if (!running.isEmpty()) {
                members--;
                Host host = running.remove(random.nextInt(running.size()));
                long id = host.member().id();
                after(random.nextLong(windowNanos), then -> operator.removeConnected(host, id, then));
            }
        }
        if (members == 0) after(2 * SECOND, this::add); // the last removal is refused until then
        if (unfinished == 0) done.run();
    }

    private void add(Runnable then) {
        operator.addVoter(random.nextInt(3) == 0, _ -> then.run());
    }

    private void after(long nanos, Consumer<Runnable> change) {
        unfinished++;
        cluster.world.after(nanos, () -> change.accept(this::finished));
    }

    private void finished() {
        if (--unfinished == 0) done.run();
    }
}
