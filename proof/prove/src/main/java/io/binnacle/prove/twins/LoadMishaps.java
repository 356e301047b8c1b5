package io.binnacle.prove.twins;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.OpenCall;
import io.binnacle.prove.wire.Outcome;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** What disks, a leader's death and a full quota do to running clients. */
final class LoadMishaps {
    private static final Duration STALL = Duration.ofMinutes(1);
    private static final String LEASED = "leased";
    private static final int PATIENT_WRITERS = 64;
    private static final int VALUE_BYTES = 30_000;

    private LoadMishaps() {}

    /** A follower's disk stalls for longer than a lease lasts whose holder has only that endpoint. */
    static void stallOne(TwinSite site, List<Node> order, SplittableRandom random) throws IOException, TwinSite.Failed {
        Node leader = site.leader(order);
        Node victim = site.except(leader).get(random.nextInt(2));
        byte[] renewal = Kv.renewal(lease(victim, 8));
        OpenCall holder = victim.client().renewals();
        site.during(1, () -> {}); // etcd renews nothing if the stall catches a commit of its database
        victim.delaySyncs(STALL);
        site.during(14, () -> {
            site.put(leader);
            holder.send(renewal);
            holder.receive(Duration.ofSeconds(1));
        });
        holder.cancel();
        victim.delaySyncs(Duration.ZERO);
        site.observe("the renewed lease lives", isLeased(leader));
    }

    /** All disks stall, as on shared storage. No member could serve a watch better than another. */
    static void stallAll(TwinSite site, List<Node> order, SplittableRandom random) throws IOException, TwinSite.Failed {
        Node host = order.getFirst();
        OpenCall watch = host.client().watch(Kv.watch("quiet"));
        site.observe("the watch begins", watch.receive(Duration.ofSeconds(10)) instanceof Outcome.Message);
        for (Node each : order) each.delaySyncs(STALL);
        site.write(host, random.nextInt(6, 12));
        for (Node each : order) each.delaySyncs(Duration.ZERO);
        site.observe("the watch is open", watch.receive(Duration.ZERO) instanceof Outcome.Silence);
        watch.cancel();
    }

    /** The leader's disk is slow for a while, and nobody renews a lease. */
    static void slowLeader(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        Node leader = site.leader(order);
        lease(leader, 14);
        site.write(leader, 4);
        leader.delaySyncs(Duration.ofMillis(random.nextInt(100, 200)));
        site.write(leader, 8);
        leader.delaySyncs(Duration.ZERO);
        site.write(leader, 5);
        site.observe("the abandoned lease has ended", !isLeased(leader));
    }

    /** The leader dies under writers that wait for the server's own timeout. */
    static void killLeader(TwinSite site, List<Node> order, SplittableRandom random) throws TwinSite.Failed {
        Node leader = site.leader(order);
        List<Node> rest = site.except(leader);
        Node through = rest.get(random.nextInt(2));
        lease(through, 600);
        site.write(through, 2);
        try (EtcdClient patient = through.connect(Duration.ofSeconds(20));
                ExecutorService writers = Executors.newVirtualThreadPerTaskExecutor()) {
            patient.awaitReads();
            leader.kill();
            for (int writer = 0; writer < PATIENT_WRITERS; writer++) {
                writers.execute(() -> patient.put("patient", "v"));
            }
            site.leader(rest);
            site.observe("under a new leader", rest);
        }
        site.start(leader);
    }

    /** The leader dies while every disk is so slow that a vote takes about an election timeout. */
    static void electSlowly(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        Node leader = site.leader(order);
        Duration delay = Duration.ofMillis(random.nextInt(700, 900));
        for (Node each : order) each.delaySyncs(delay);
        leader.kill();
        site.eventually(
                "a leader is elected", () -> site.except(leader).stream().anyMatch(Node::leads));
        for (Node each : order) each.delaySyncs(Duration.ZERO);
        site.start(leader);
    }

    /** The store lives at 85 to 99% of its quota, through a restart, until the operator follows etcd's runbook. */
    static void fill(TwinSite site, List<Node> order, SplittableRandom random) throws IOException, TwinSite.Failed {
        site.withStandby("the operator heeds the status", TwinStandby::heedStatus);
        Node host = order.getFirst();
        String prefix = TwinSite.PREFIX + "large";
        long wantedBytes = TwinSite.QUOTA_BYTES / 100L * random.nextInt(85, 100);
        for (int number = 0;
                number < TwinSite.QUOTA_BYTES / VALUE_BYTES
                        && host.awaitStatus().getDbSize() < wantedBytes;
                number++) {
            host.client().put(prefix + number, "x".repeat(VALUE_BYTES));
            Waiting.pause(Duration.ofMillis(15)); // the size is that of the last commit
        }
        site.observe("nearly full", order);
        order.forEach(site::start);
        site.observe("restarted", order);
        site.write(host, 3);
        site.observe("still nearly full", order);
        site.etcdctl(host, "del", "--prefix", prefix);
        site.etcdctl(
                host,
                "compaction",
                "--physical",
                Long.toString(host.awaitStatus().getHeader().getRevision()));
        site.withStandby("the operator heeds the status again", TwinStandby::heedStatus);
        site.etcdctl(host, "defrag", "--cluster");
    }

    /** Grants a lease, attaches a key, and returns its id. */
    private static long lease(Node through, int seconds) {
        long id = EtcdClient.await("a lease", () -> through.client().grant(0, seconds))
                .getID();
        EtcdClient.await(
                "a put",
                () -> through.client().put(Kv.put(LEASED, "v").setLease(id).build()));
        return id;
    }

    private static boolean isLeased(Node host) {
        return host.client().awaitGet(LEASED).getCount() > 0;
    }
}
