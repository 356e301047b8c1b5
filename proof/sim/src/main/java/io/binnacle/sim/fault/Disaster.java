package io.binnacle.sim.fault;

import static io.binnacle.restore.RestoredMember.FIRST_TERM;

import io.binnacle.restore.RestoredTerm;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What operators do in and before a disaster. The other faults go on meanwhile. Where the cluster does not recover, the
 * procedure never ends, and the run fails.
 *
 * @param done runs once all members serve again
 */
record Disaster(World world, Cluster cluster, Faults faults, SplittableRandom random, Runnable done) {

    private static final long SECOND = 1_000_000_000L;
    /** The operator's clock is right. One that goes back between two restores takes the term with it. */
    private static final Instant START = Instant.parse("2023-11-14T22:13:20Z");

    List<Host> shuffledHosts() {
        List<Host> hosts = new ArrayList<>(cluster.hosts());
        Collections.shuffle(hosts, random);
        return hosts;
    }

    /** Restores the cluster. The first host alone is restored most often where that gives it the old cluster's id. */
    void restore(Backup backup) {
        if (random.nextInt(4) < (cluster.setups().hasSoleFounder() ? 3 : 1)) {
            restoreAlone(backup, cluster.hosts().getFirst());
        } else {
            restoreAll(backup);
        }
    }

    /**
     * Restores a cluster of one, and lets it grow. The old members may run on beside it. It wakes up in the first term,
     * as after {@code etcdutl}, or above all terms that clients have seen, as after our own tools.
     */
    private void restoreAlone(Backup backup, Host host) {
        List<Host> others = shuffledHosts();
        others.remove(host);
        long newest = cluster.hosts().stream().mapToLong(Disaster::termOf).max().orElse(0);
        long seen = random.nextBoolean() ? 0 : newest;
        long term = seen == 0 ? FIRST_TERM : RestoredTerm.after(0, START.plusNanos(world.now()));
        cluster.fork(backup.revision(), backup.revision());
        others.forEach(cluster::retire);
        cluster.setups().found(List.of(host), random.nextInt(4) > 0);
        restore(backup, host, term);
        world.await(() -> host.votes() && !cluster.hasStrays(), () -> {
            if (termOf(host) <= seen) throw new Violation("term", "it went back from " + seen + " to " + termOf(host));
            grow(Math.min(others.size(), 2));
        });
    }

    private static long termOf(Host host) {
        Life life = host.life();
        return life == null ? 0 : life.member().raft().leadership().term();
    }

    /**
     * Restores every host. The old members run until their turn, or are stopped first. The last may then boot again.
     */
    private void restoreAll(Backup backup) {
        List<Host> order = shuffledHosts();
        boolean stops = random.nextBoolean();
        boolean oneReturns = stops && order.size() > 2 && random.nextBoolean();
        cluster.fork(backup.revision(), backup.revision());
        cluster.setups().found(order, random.nextInt(3) > 0);
        if (stops) order.forEach(host -> cluster.keepDown(host, random.nextBoolean()));
        Host last = order.getLast();
        List<Host> early = order.subList(0, order.size() - 1);
        long nanos = 0;
        for (Host host : early) {
            world.after(nanos, () -> restore(backup, host, FIRST_TERM));
            nanos += random.nextLong(random.nextBoolean() ? SECOND / 5 : 5 * SECOND);
        }
        Runnable finish = () -> {
            restore(backup, last, FIRST_TERM);
            world.await(cluster::allVote, done);
        };
        if (oneReturns) {
            world.after(nanos + random.nextLong(5 * SECOND), () -> cluster.release(last));
            world.after(
                    nanos + 10 * SECOND, () -> world.await(() -> early.stream().allMatch(Host::votes), finish));
        } else {
            world.after(nanos, finish);
        }
    }

    /** Takes longer than the old process's last messages, which nobody could tell from those of the new one. */
    private void restore(Backup backup, Host host, long term) {
        cluster.keepDown(host, false);
        world.after(SECOND, () -> startRestored(backup, host, term));
    }

    private void startRestored(Backup backup, Host host, long term) {
        world.note("host " + host.number() + " is restored");
        faults.replaceDisk(host, null);
        Setups setups = cluster.setups();
        setups.name(host, setups.naming(cluster.hosts()), false);
        Setups.Flags flags = setups.flags(host);
        backup.restore(host.disk(), flags.name, flags.cluster, flags.token, term);
        host.raisesAlarms(false); // as by default: etcd's checks would stop all writes on an old member's hash
        cluster.adopt(host);
        cluster.release(host);
    }

    /**
     * Forces a cluster of one, which must keep what its database holds, or all that was acknowledged if it was alone.
     * The old members may run on beside it.
     */
    void force(Host survivor) {
        List<Host> others = shuffledHosts();
        others.remove(survivor);
        cluster.keepDown(survivor, true);
        long stored = Backup.hash(survivor.image()).getHashRevision();
        cluster.fork(others.isEmpty() ? cluster.workload().records().seenRevision() : stored, Long.MAX_VALUE);
        others.forEach(cluster::retire);
        Setups.Flags flags = cluster.setups().flags(survivor);
        flags.forced = true;
        flags.standby = false;
        cluster.adopt(survivor);
        cluster.release(survivor);
        world.await(
                survivor::votes,
                () -> world.after(random.nextLong(3 * SECOND), () -> {
                    flags.forced = false;
                    grow(Math.min(others.size(), 2));
                }));
    }

    private void grow(int members) {
        if (members == 0) {
            done.run();
        } else {
            new Operator(cluster, random).addVoter(random.nextBoolean(), _ -> grow(members - 1));
        }
    }

    /** Adds a standby, which nothing may promote. It leaves again, or takes over. */
    void standby() {
        Operator operator = new Operator(cluster, random);
        Host host = cluster.newHost();
        cluster.setups().flags(host).standby = true;
        operator.add(
                host,
                true,
                (_, id) -> world.after(random.nextLong(12 * SECOND), () -> {
                    if (host.votes()) throw new Violation("standby", "host " + host.number() + " was promoted");
                    if (random.nextBoolean()) {
                        force(host);
                    } else {
                        operator.remove(host, id, done);
                    }
                }));
    }

    /** Runs a cluster of one at a member's address. Both clusters must come to no harm. */
    void stranger(Host member) {
        cluster.keepDown(member, false);
        Host stranger = cluster.newHost();
        Setups.Flags flags = cluster.setups().flags(stranger);
        flags.address = cluster.peerUrl(member);
        flags.cluster = cluster.setups().naming(List.of(stranger));
        flags.token = "other";
        cluster.disown(stranger);
        cluster.start(stranger);
        world.after(
                random.nextLong(10 * SECOND),
                () -> world.await(stranger::votes, () -> {
                    stranger.kill(false);
                    cluster.release(member);
                    world.await(member::votes, done);
                }));
    }
}
