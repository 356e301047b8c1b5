package io.binnacle.sim.fault;

import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.PeerNet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Faults of the network between members. Each returns true, since it can always be injected.
 *
 * @param later schedules the end of a fault
 */
record NetworkFaults(Cluster cluster, PeerNet net, SplittableRandom random, Consumer<Runnable> later) {

    private static final long DELAY_NANOS_MAX = 500_000_000L;

    boolean lose() {
        return forAWhile(() -> net.loss = 0.02 + 0.3 * random.nextDouble(), () -> net.loss = 0);
    }

    boolean delay() {
        return forAWhile(() -> net.slowNanosMax = 1 + random.nextLong(DELAY_NANOS_MAX), () -> net.slowNanosMax = 0);
    }

    boolean duplicate() {
        return forAWhile(() -> net.doubling = random.nextDouble(), () -> net.doubling = 0);
    }

    boolean reorder() {
        return forAWhile(() -> net.reordering = random.nextDouble(), () -> net.reordering = 0);
    }

    /** Cuts a host off from any one other. */
    boolean cut(Host host, boolean bothWays) {
        return cut(host, other(host), bothWays);
    }

    private Host other(Host host) {
        List<Host> hosts = cluster.hosts();
        int at = hosts.indexOf(host);
        return hosts.get((at + 1 + random.nextInt(hosts.size() - 1)) % hosts.size());
    }

    boolean cut(Host one, Host other, boolean bothWays) {
        net.cut(one, other, true);
        if (bothWays) net.cut(other, one, true);
        later.accept(() -> {
            net.cut(one, other, false);
            if (bothWays) net.cut(other, one, false);
        });
        return true;
    }

    boolean isolate(Host host) {
        for (Host other : cluster.hosts()) {
            if (other != host) cut(host, other, true);
        }
        return true;
    }

    boolean partition() {
        List<Host> hosts = cluster.hosts();
        long sides = random.nextLong(1, (1L << hosts.size()) - 1);
        for (int one = 0; one < hosts.size(); one++) {
            for (int other = one + 1; other < hosts.size(); other++) {
                if ((sides >> one & 1) != (sides >> other & 1)) cut(hosts.get(one), hosts.get(other), true);
            }
        }
        return true;
    }

    private boolean forAWhile(Runnable begin, Runnable end) {
        begin.run();
        later.accept(end);
        return true;
    }
}
