package io.binnacle.prove.twins;

import io.binnacle.prove.cluster.Acknowledged;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** What operators do to directories and members. */
final class DataMishaps {
    /** Members tell each other of their progress every 2 s, and store that within 2 s. */
    private static final int NOTICED_SECONDS = 5;

    private static final String GUARD = "member/guard.json";

    private DataMishaps() {}

    /** Restores all hosts, at once or in turn beside the old members. */
    static void restore(TwinSite site, List<Node> order, SplittableRandom random) throws IOException, TwinSite.Failed {
        String oldToken = site.token;
        prepareRestore(site, order, random);
        // Under the old token, etcd's last host panics for good unless it happens to lead. Two sites of etcd cannot
        // be compared on that, so the one with a standby restores all at once.
        boolean inTurn = random.nextBoolean() && !(site.hasStandby() && site.token.equals(oldToken));
        if (!inTurn) order.forEach(Node::kill);
        for (Node host : order) {
            site.restore(host);
            if (inTurn) site.during(NOTICED_SECONDS, () -> {});
        }
    }

    /** Restores two hosts. The third boots on its old data, and is restored later. */
    static void oldMemberReturns(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        prepareRestore(site, order, random);
        order.forEach(Node::kill);
        List<Node> restored = order.subList(0, 2);
        for (Node host : restored) site.restore(host);
        site.observe("two are restored", restored);
        // Whether etcd survives the old member is chance, so two sites of etcd cannot be compared on that.
        if (!site.hasStandby()) site.start(order.getLast());
        site.during(2 * NOTICED_SECONDS, () -> {});
        site.observe("an old member runs", restored);
        site.restore(order.getLast());
    }

    private static void prepareRestore(TwinSite site, List<Node> order, SplittableRandom random)
            throws TwinSite.Failed {
        Set<String> saved = site.save(order.getFirst());
        site.write(order.getFirst(), NOTICED_SECONDS);
        site.mustSurvive().retainAll(saved);
        if (random.nextInt(3) == 0) site.token = "token" + random.nextInt();
    }

    /** Puts some or all hosts back on images of different ages. If they are a majority, the newest starts first. */
    static void rollBack(TwinSite site, List<Node> order, SplittableRandom random) throws IOException, TwinSite.Failed {
        List<Node> victims = order.subList(0, Math.min(order.size(), random.nextInt(1, 5)));
        boolean ofDisks = random.nextInt(4) > 0;
        Set<String> kept = Set.of();
        for (Node host : victims) {
            kept = Set.copyOf(site.mustSurvive());
            site.during(1, () -> {}); // a member may answer before its own log has the write
            takeImage(host, ofDisks);
            site.write(order.getLast(), NOTICED_SECONDS);
        }
        if (victims.size() == order.size()) site.mustSurvive().retainAll(kept);
        order.forEach(Node::kill);
        for (Node host : victims) {
            host.wipe();
            Files.move(image(host), host.dataDir());
        }
        for (Node host : victims.size() == 1 ? order : order.reversed()) {
            site.start(host);
            site.during(3, () -> {});
        }
    }

    /**
     * Copies the data of a running member at one instant.
     *
     * @param ofDisk whether the guard file keeps its creation time, as in a disk snapshot; a hard link imitates that
     */
    private static void takeImage(Node host, boolean ofDisk) throws IOException {
        ServerProcess member = host.process();
        member.pause();
        try {
            Waiting.until("the member to stop", Duration.ofSeconds(30), member::isPaused);
            ToolRun.of("cp", "-a", "--sparse=always", "" + host.dataDir(), "" + image(host))
                    .output();
            if (ofDisk && Files.deleteIfExists(image(host).resolve(GUARD))) {
                Files.createLink(image(host).resolve(GUARD), host.dataDir().resolve(GUARD));
            }
        } finally {
            member.resume();
        }
    }

    private static Path image(Node host) {
        return host.dataDir().resolveSibling(host.name() + ".image");
    }

    /** Runs a cluster of one, with its own name and token, at the address of a member that is down. */
    static void reuseAddress(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        Node host = order.getFirst();
        Acknowledged kept = site.writes;
        long clusterId = host.expectedCluster();
        String token = "other" + random.nextInt();
        site.writes = new Acknowledged(TwinSite.PREFIX);
        host.kill();
        host.expectCluster(TwinSite.clusterOf(List.of(host), token));
        site.start(
                host,
                "--name=other",
                "--data-dir=" + site.spare.dataDir(),
                "--initial-cluster=other=" + host.peerUrl(),
                "--initial-cluster-token=" + token,
                "--initial-cluster-state=new");
        site.observe("a stranger has the address", List.of(host));
        site.writes = kept;
        host.kill();
        host.expectCluster(clusterId);
        site.start(host);
        site.spare.wipe();
    }

    /** Runs an empty machine with a member's flags, while that member is restarted. */
    static void cloneHost(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        Node original = order.getFirst();
        site.start(site.spare, original.setup().identity().toArray(String[]::new));
        original.kill();
        site.write(order.getLast(), random.nextInt(3, 12));
        site.start(original);
        site.observe("a clone runs", order);
        site.spare.wipe();
    }

    /** Forces a cluster of one, perhaps beside the old members, and lets it grow again. */
    static void force(TwinSite site, List<Node> order, SplittableRandom random) throws IOException, TwinSite.Failed {
        Node survivor = order.getFirst();
        Set<String> kept = Set.copyOf(site.mustSurvive());
        site.write(survivor, 2);
        site.mustSurvive().retainAll(kept); // it drops what it does not know to be committed
        order.forEach(Node::kill);
        site.start(survivor, "--force-new-cluster");
        site.observe("forced", List.of(survivor));
        if (random.nextBoolean()) site.except(survivor).forEach(site::start);
        site.start(survivor);
        site.observe("restarted without the flag", List.of(survivor));
        site.except(survivor).forEach(Node::kill);
        site.join(order.subList(0, 2));
        site.join(order);
    }

    static void replaceInTurn(TwinSite site, List<Node> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        for (Node host : order.subList(0, random.nextInt(1, order.size() + 1))) {
            String id = Long.toHexString(host.memberId());
            List<Node> cluster = new ArrayList<>(site.except(host));
            host.kill();
            site.observe(host.name() + " is down", cluster);
            site.etcdctl(cluster.getFirst(), "member", "remove", id);
            cluster.add(host);
            site.join(cluster);
        }
    }
}
