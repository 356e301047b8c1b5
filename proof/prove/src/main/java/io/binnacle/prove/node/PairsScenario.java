package io.binnacle.prove.node;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * Changes two things at once by {@code helm upgrade}, or any number by {@code helm rollback}. Each change must end with
 * all data on all pods. One that the manual rules out must stop while the cluster serves, and name a way out.
 */
final class PairsScenario {
    private enum Change {
        PEER_TLS,
        CLIENT_TLS,
        PASSWORD,
        REPLICAS,
        TEMPLATE
    }

    private record Values(boolean peerTls, boolean clientTls, boolean password, int replicas, int template) {
        Values alone() {
            return new Values(peerTls, clientTls, password, 1, template);
        }

        String text() {
            return "%s,%s,auth.rbac.create=%b,auth.rbac.rootPassword=%s,podAnnotations.template=t%d"
                    .formatted(
                            tls("peer", peerTls),
                            tls("client", clientTls),
                            password,
                            password ? JsonClient.PASSWORD : "",
                            template);
        }

        private static String tls(String side, boolean on) {
            return "auth.%s.secureTransport=%b,auth.%1$s.existingSecret=%s".formatted(side, on, on ? side : "");
        }
    }

    private final Release release;
    private final boolean persistent;
    private final long seed;
    private final SplittableRandom random;
    /** Helm's revisions, which count from 1. */
    private final List<Values> history = new ArrayList<>();
    /** What pod 0 runs with. Without persistence, a lone pod is not replaced. */
    private Values running;

    PairsScenario(Release release, boolean persistent, long seed) {
        this.release = release;
        this.persistent = persistent;
        this.seed = seed;
        random = new SplittableRandom(persistent ? seed : ~seed);
        boolean peerTls = random.nextBoolean();
        running = new Values(peerTls, random.nextBoolean(), peerTls && random.nextBoolean(), 3, 0);
    }

    void run(long count) throws IOException, GeneralSecurityException {
        System.out.println("  --seed " + seed + " --count " + count);
        new TlsScenario(release).addSecrets();
        release.client().allowPlain();
        release.namespace().addVolumes(5);
        release.set("persistence.enabled=" + persistent);
        upgrade(running);
        checkDone();
        release.checkStatus(running.password());
        for (long step = 0; step < count; step++) step();
    }

    private void step() {
        Values before = history.getLast();
        int revision = 1 + random.nextInt(history.size());
        if (random.nextBoolean() && !history.get(revision - 1).equals(before)) {
            rollBack(revision);
        } else {
            upgrade(changeTwo(before));
        }
        Values after = history.getLast();
        boolean authenticates = history.getFirst().password(); // only a new cluster takes the password
        if (after.replicas() > 1 && after.peerTls() != running.peerTls()) {
            checkStopped("only in a cluster of one", before);
        } else if (after.replicas() > before.replicas() && authenticates && !after.peerTls()) {
            checkStopped("member add", before);
        }
        checkDone();
    }

    private Values changeTwo(Values old) {
        List<Change> changes = new ArrayList<>(List.of(Change.values()));
        Collections.shuffle(changes, random);
        List<Change> two = changes.subList(0, 2);
        int[] sizes = IntStream.of(1, 1, persistent ? 2 : 3, 3, 3, 5)
                .filter(size -> size != old.replicas())
                .toArray();
        Values next = new Values(
                old.peerTls() ^ two.contains(Change.PEER_TLS),
                old.clientTls() ^ two.contains(Change.CLIENT_TLS),
                old.password() ^ two.contains(Change.PASSWORD),
                two.contains(Change.REPLICAS) ? sizes[random.nextInt(sizes.length)] : old.replicas(),
                two.contains(Change.TEMPLATE) ? history.size() : old.template());
        return next.password() && !next.peerTls() ? changeTwo(old) : next;
    }

    /** Waits for the advice of a new pod, checks the old ones, and takes one of the two ways out. */
    private void checkStopped(String advice, Values before) {
        Values after = history.getLast();
        release.namespace().awaitLog("etcd-" + (after.replicas() - 1), advice);
        int old = Math.min(before.replicas(), after.replicas() - 1);
        Shell.until(
                old + " ready pods",
                () -> release.pods().stream().filter(Pod::ready).count() == old);
        release.checkData(
                "  stopped", release.pods().stream().filter(Pod::ready).toList());
        if (persistent && random.nextBoolean()) {
            upgrade(after.alone());
        } else {
            rollBack(history.size() - 1);
        }
    }

    private void checkDone() {
        release.check("  done");
        if (persistent || history.getLast().replicas() > 1) running = history.getLast();
    }

    private void upgrade(Values values) {
        record("upgrade", values);
        release.set(values.text());
        release.helm(values.replicas());
    }

    private void rollBack(int revision) {
        record("rollback", history.get(revision - 1));
        release.rollBack(revision, history.getLast().replicas());
    }

    private void record(String verb, Values values) {
        history.add(values);
        System.out.println("  " + verb + " to " + values);
    }
}
