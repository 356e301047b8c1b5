package io.binnacle.sim;

import io.binnacle.member.state.config.Pod;
import io.binnacle.sim.client.Backup;
import io.binnacle.sim.fault.Cluster;
import io.binnacle.sim.fault.FaultKind;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.ClientLink;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.World;
import java.io.IOException;
import java.util.List;

/**
 * What one seed does to a {@link StatefulSet}: an installation and two changes, most of them amid faults. After each,
 * the voters must be the pods. A person is needed only for what a pod asks of the {@link PodOperator}.
 */
final class PodScenario extends StatefulSet implements Cluster.Orchestrator {
    private static final int ROUNDS = 2;

    private final Cluster cluster;
    private final Faults faults;
    private final PodOperator operator;
    /** The fewest replicas that a fault may set, other than none. */
    private int replicasMin;

    PodScenario(World world, PeerNet net, Cluster cluster, Faults faults) {
        super(world, net);
        this.cluster = cluster;
        this.faults = faults;
        rolls = true;
        startsPerPull = 24;
        persistent = random.nextInt(8) != 0;
        if (random.nextInt(3) == 0) toggleTls();
        this.operator = new PodOperator(this);
    }

    @Override
    Host newHost() {
        return cluster.newHost();
    }

    @Override
    void start(Host host, Pod pod) {
        faults.know(host); // its disk may be new
        cluster.setups().flags(host).pod(pod);
        cluster.start(host);
    }

    @Override
    ClientLink link(Host host) {
        return cluster.link(0, host);
    }

    @Override
    void restores(Backup from) {
        cluster.fork(from.revision(), from.revision());
    }

    /** Plays it, and leaves the pods that remain as the cluster's hosts. */
    void play() throws IOException {
        install();
        cluster.orchestrate(this);
        cluster.hosts().addAll(hosts);
        faults.count(FaultKind.SCALING, pod(0));
        scale();
        disturb(1);
        for (int round = 0; round < ROUNDS; round++) {
            hasMoment &= random.nextBoolean();
            if (replicas > 1 && random.nextInt(8) == 0) copyVolumes();
            if (persistent) {
                change("r" + round);
            } else {
                upgrade();
            }
        }
        cluster.hosts().subList(replicas, PODS).clear();
    }

    private void change(String name) throws IOException {
        int kind = random.nextInt(16);
        if (!restoreId.isEmpty() && random.nextInt(3) == 0) {
            removeRestoreId();
        } else if (kind < 4 && replicas >= 3) {
            loseVolume(pod(random.nextBoolean() ? 0 : random.nextInt(replicas)));
            disturb(2); // leavePodZeroAlone plays one replica
        } else if (kind == 4 && replicas >= 3) {
            leavePodZeroAlone();
        } else if (kind == 5 || kind == 6) {
            restore(name);
            if (random.nextInt(3) == 0) namespace = name;
            scale();
            disturb(1);
        } else {
            upgrade();
        }
    }

    /** Without volumes, fewer than three pods cannot outlast the replacement of one. */
    private void scale() {
        scale(random.nextInt(persistent ? 1 : 3, PODS + 1));
    }

    /** One upgrade or rollback, of any values at once. */
    private void upgrade() {
        if (random.nextInt(3) == 0) image ^= 1;
        if (random.nextInt(6) == 0) toggleTls();
        if (random.nextInt(6) == 0) choosePassword();
        scale();
        disturb(1);
    }

    private void toggleTls() {
        scheme = scheme.equals("http") ? "https" : "http";
        choosePassword();
    }

    private void choosePassword() {
        password = scheme.equals("https") && random.nextBoolean() ? "secret" : "";
        note(scheme + " with the password '" + password + "'");
    }

    /** A known limit: volumes from before the restore may serve, but only until they reach ordinal 0. */
    private void removeRestoreId() throws IOException {
        note("remove the restore's id");
        maySplit = hasVolumeFromBeforeTheRestore();
        restoreId = "";
        scale();
        disturb(1);
    }

    /** A known limit: unless a value forbids it, an empty ordinal 0 begins anew. The other volumes are kept. */
    private void leavePodZeroAlone() {
        int before = replicas;
        pause();
        loseVolume(pod(0));
        mayFound = random.nextBoolean();
        maySplit = restoreId.isEmpty() ? mayFound : hasMoment;
        scale(1);
        pass(60 * SECOND);
        expect(ready().size() == (maySplit ? 1 : 0), "an empty ordinal 0 serves only if it may found a cluster");
        scale(before);
        if (maySplit) {
            pass(100 * SECOND);
            boolean held = waits().subList(1, before).stream().allMatch(said -> said.contains("may be the right one"));
            expect(held, "the pods of the first cluster wait");
            loseVolume(pod(0));
            maySplit = false;
        }
        operator.finish(false);
    }

    private void disturb(int fewest) {
        replicasMin = fewest;
        boolean stormy = persistent && random.nextInt(8) > 2;
        if (stormy) {
            long nanos = random.nextLong(3 * SECOND, 30 * SECOND);
            faults.start(now() + nanos);
            pass(nanos);
            faults.end();
        }
        if (replicas == 0) scale(random.nextInt(replicasMin, PODS + 1));
        operator.finish(stormy);
    }

    @Override
    public boolean strike(FaultKind kind, Host host) {
        long until = now() + random.nextLong(20 * SECOND);
        int variant = random.nextInt(4);
        switch (kind) {
            case POD_DELETION -> (variant > 1 ? hosts : List.of(host)).forEach(this::delete);
            case KUBERNETES_OUTAGE -> {
                if (variant != 0) apiDownUntil = until;
                if (variant < 3) namesDownUntil = until;
            }
            default -> {
                if (variant == 0) image ^= 1;
                if (variant > 0) scale(variant == 1 ? 0 : random.nextInt(replicasMin, PODS + 1));
            }
        }
        return true;
    }
}
