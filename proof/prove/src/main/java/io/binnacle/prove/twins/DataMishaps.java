package io.binnacle.prove.twins;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;

/** What operators do to directories and members. */
final class DataMishaps {
    /** Members tell each other of their progress every 2 s, and store that within 2 s. */
    private static final int NOTICED_SECONDS = 5;

    private DataMishaps() {}

    /** Restores all hosts, at once or in turn beside the old members. */
    static void restore(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        prepareRestore(site, order, random);
        boolean inTurn = random.nextBoolean();
        if (!inTurn) order.forEach(TwinHost::kill);
        for (TwinHost host : order) {
            site.restore(host);
            if (inTurn) site.during(NOTICED_SECONDS, () -> {});
        }
    }

    /** Restores two hosts. The third boots on its old data, and is restored later. */
    static void oldMemberReturns(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        prepareRestore(site, order, random);
        order.forEach(TwinHost::kill);
        List<TwinHost> restored = order.subList(0, 2);
        for (TwinHost host : restored) site.restore(host);
        site.observe("two are restored", restored);
        // Whether etcd survives the old member is chance, so two sites of etcd cannot be compared on that.
        if (!site.hasStandby()) order.getLast().start();
        site.during(2 * NOTICED_SECONDS, () -> {});
        site.observe("an old member runs", restored);
        site.restore(order.getLast());
    }

    private static void prepareRestore(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws TwinSite.Failed {
        Set<String> saved = site.save(order.getFirst());
        site.write(order.getFirst(), NOTICED_SECONDS);
        site.mustSurvive.retainAll(saved);
        if (random.nextInt(3) == 0) site.token = "token" + random.nextInt();
    }

    /** Puts some or all hosts back on images of different ages. If they are a majority, the newest starts first. */
    static void rollBack(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        List<TwinHost> victims = order.subList(0, Math.min(order.size(), random.nextInt(1, 5)));
        boolean ofDisks = random.nextInt(4) > 0;
        Set<String> kept = Set.of();
        for (TwinHost host : victims) {
            kept = Set.copyOf(site.mustSurvive);
            site.during(1, () -> {}); // a member may answer before its own log has the write
            host.takeImage(ofDisks);
            site.write(order.getLast(), NOTICED_SECONDS);
        }
        if (victims.size() == order.size()) site.mustSurvive.retainAll(kept);
        order.forEach(TwinHost::kill);
        for (TwinHost host : victims) host.revertToImage();
        for (TwinHost host : victims.size() == 1 ? order : order.reversed()) {
            host.start();
            site.during(3, () -> {});
        }
    }

    /** Runs a cluster of one, with its own name and token, at the address of a member that is down. */
    static void reuseAddress(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        TwinHost host = order.getFirst();
        Set<String> kept = Set.copyOf(site.mustSurvive);
        long clusterId = site.clusterId;
        String token = "other" + random.nextInt();
        site.mustSurvive.clear();
        site.expectClusterOf(List.of(host), token);
        host.start(
                "--name=other",
                "--data-dir=" + site.spare.data(),
                "--initial-cluster=other=" + host.peerUrl(),
                "--initial-cluster-token=" + token,
                "--initial-cluster-state=new");
        site.observe("a stranger has the address", List.of(host));
        site.mustSurvive.clear();
        site.mustSurvive.addAll(kept);
        site.clusterId = clusterId;
        host.start();
        site.spare.wipe();
    }

    /** Runs an empty machine with a member's flags, while that member is restarted. */
    static void cloneHost(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        TwinHost original = order.getFirst();
        site.spare.start(original.identity().toArray(String[]::new));
        original.kill();
        site.write(order.getLast(), random.nextInt(3, 12));
        original.start();
        site.observe("a clone runs", order);
        site.spare.wipe();
    }

    /** Forces a cluster of one, perhaps beside the old members, and lets it grow again. */
    static void force(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        TwinHost survivor = order.getFirst();
        Set<String> kept = Set.copyOf(site.mustSurvive);
        site.write(survivor, 2);
        site.mustSurvive.retainAll(kept); // it drops what it does not know to be committed
        order.forEach(TwinHost::kill);
        survivor.start("--force-new-cluster");
        site.observe("forced", List.of(survivor));
        if (random.nextBoolean()) site.except(survivor).forEach(TwinHost::start);
        survivor.start();
        site.observe("restarted without the flag", List.of(survivor));
        site.except(survivor).forEach(TwinHost::kill);
        site.join(order.subList(0, 2));
        site.join(order);
    }

    static void replaceInTurn(TwinSite site, List<TwinHost> order, SplittableRandom random)
            throws IOException, TwinSite.Failed {
        for (TwinHost host : order.subList(0, random.nextInt(1, order.size() + 1))) {
            String id = Long.toHexString(host.status().getHeader().getMemberId());
            List<TwinHost> cluster = new ArrayList<>(site.except(host));
            host.kill();
            site.observe(host.name + " is down", cluster);
            site.etcdctl(cluster.getFirst(), "member", "remove", id);
            cluster.add(host);
            site.join(cluster);
        }
    }
}
