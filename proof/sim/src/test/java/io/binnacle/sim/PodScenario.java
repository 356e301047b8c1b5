package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.DiskFault;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** What one seed does to a {@link StatefulSet}: an installation and two changes, most of them amid faults. */
final class PodScenario {
    private static final int ROUNDS = 2;

    private final StatefulSet set;
    private final SplittableRandom random;
    private final PodOperator operator;
    private final Path temp;

    PodScenario(StatefulSet set, Path temp) {
        this.set = set;
        this.random = set.random;
        this.temp = temp;
        set.rolls = true;
        set.startsPerPull = 24;
        set.persistent = random.nextInt(8) != 0;
        if (random.nextInt(3) == 0) toggleTls();
        this.operator = new PodOperator(set);
    }

    void play() throws IOException {
        scale();
        disturb(1);
        for (int round = 0; round < ROUNDS; round++) {
            set.hasMoment &= random.nextBoolean();
            if (set.replicas > 1 && random.nextInt(8) == 0) set.copyVolumes();
            if (set.persistent) {
                change("r" + round);
            } else {
                upgrade();
            }
        }
    }

    private void change(String name) throws IOException {
        int kind = random.nextInt(16);
        if (!set.restoreId.isEmpty() && random.nextInt(3) == 0) {
            removeRestoreId();
        } else if (kind < 4 && set.replicas >= 3) {
            set.loseVolume(set.pod(random.nextBoolean() ? 0 : random.nextInt(set.replicas)));
            disturb(2); // leavePodZeroAlone plays one replica
        } else if (kind == 4 && set.replicas >= 3) {
            leavePodZeroAlone();
        } else if (kind == 5 || kind == 6) {
            set.restore(name, temp);
            if (random.nextInt(3) == 0) set.namespace = name;
            scale();
            disturb(1);
        } else {
            upgrade();
        }
    }

    /** Without volumes, fewer than three pods cannot outlast the replacement of one. */
    private void scale() {
        set.scale(random.nextInt(set.persistent ? 1 : 3, StatefulSet.PODS + 1));
    }

    /** One upgrade or rollback, of any values at once. */
    private void upgrade() throws IOException {
        if (random.nextInt(3) == 0) set.image ^= 1;
        if (random.nextInt(6) == 0) toggleTls();
        if (random.nextInt(6) == 0) choosePassword();
        scale();
        disturb(1);
    }

    private void toggleTls() {
        set.scheme = set.scheme.equals("http") ? "https" : "http";
        choosePassword();
    }

    private void choosePassword() {
        set.password = set.scheme.equals("https") && random.nextBoolean() ? "secret" : "";
        set.note(set.scheme + " with the password '" + set.password + "'");
    }

    /** A known limit: volumes from before the restore may serve, but only until they reach ordinal 0. */
    private void removeRestoreId() throws IOException {
        set.note("remove the restore's id");
        set.maySplit = set.hasVolumeFromBeforeTheRestore();
        set.restoreId = "";
        scale();
        disturb(1);
    }

    /** A known limit: unless a value forbids it, an empty ordinal 0 begins anew. The other volumes are kept. */
    private void leavePodZeroAlone() throws IOException {
        int replicas = set.replicas;
        set.pause();
        set.loseVolume(set.pod(0));
        set.mayFound = random.nextBoolean();
        set.maySplit = set.restoreId.isEmpty() ? set.mayFound : set.hasMoment;
        set.script.forkHistory();
        set.scale(1);
        set.pass(60 * SECOND);
        assertThat(set.ready()).as("the pods that serve").hasSize(set.maySplit ? 1 : 0);
        set.scale(replicas);
        if (set.maySplit) {
            set.pass(100 * SECOND);
            assertThat(set.waits().subList(1, replicas)).allMatch(said -> said.contains("may be the right one"));
            set.loseVolume(set.pod(0));
            set.maySplit = false;
        }
        operator.finish(false);
    }

    private void disturb(int replicasMin) throws IOException {
        int faults = set.persistent ? Math.max(0, random.nextInt(-2, 6)) : 0;
        for (int fault = 0; fault < faults; fault++) {
            set.pass(random.nextLong(random.nextBoolean() ? SECOND : 10 * SECOND));
            fault(set.pod(random.nextInt(StatefulSet.PODS)), replicasMin);
        }
        if (faults > 0) set.pass(random.nextLong(15 * SECOND));
        set.script.net.heal();
        for (Host host : set.script.hosts) host.disk().faults(_ -> null);
        if (set.replicas == 0) set.scale(random.nextInt(replicasMin, StatefulSet.PODS + 1));
        operator.finish(faults > 0);
    }

    private void fault(Host host, int replicasMin) {
        long nanos = random.nextLong(20 * SECOND);
        int kind = random.nextInt(12);
        set.note("fault " + kind + " of " + set.script.names.get(host));
        switch (kind) {
            case 0 -> set.delete(host);
            case 1 -> set.kill(host);
            case 2 -> set.script.hosts.forEach(set::delete);
            case 3 -> set.apiDownUntil = set.now() + nanos;
            case 4 -> set.namesDownUntil = set.now() + nanos;
            case 5 -> set.script.isolate(host, true);
            case 6 -> host.pause(nanos);
            case 7 -> {
                int[] left = {random.nextInt(60)};
                host.disk()
                        .faults(operation ->
                                operation.kind().mutates() && left[0]-- == 0 ? new DiskFault.PowerLoss() : null);
            }
            case 8 -> set.scale(0);
            case 9 -> set.image ^= 1;
            default -> set.scale(random.nextInt(replicasMin, StatefulSet.PODS + 1));
        }
    }
}
