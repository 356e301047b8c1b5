package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A seed scales a {@link StatefulSet} up and down amid faults. Once they end, the voters are the pods and no write is
 * lost. A person is needed only if pods were scaled away that could not leave, and does what a pod says.
 */
class RandomScalingTest {
    private static final Pattern ADVICE = Pattern.compile("Scale up to (\\d)");
    private static final int ROUNDS = 2;
    private static final int SHOWN_MAX = 10;

    @Test
    void theMembersFollowTheReplicas(@TempDir Path temp) throws IOException {
        List<Long> failed = new ArrayList<>();
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(12, 200) && failed.size() < SHOWN_MAX; seed++) {
            StatefulSet set = new StatefulSet(seed);
            try {
                set.scale(set.random.nextInt(1, StatefulSet.PODS + 1));
                disturb(set, 1);
                for (int round = 0; round < ROUNDS; round++) play(set, round, temp);
            } catch (AssertionError | Violation broken) {
                failed.add(seed);
                System.out.println("seed " + seed + ": " + set.events);
                broken.printStackTrace(System.out);
            }
        }
        assertThat(failed)
                .as("failed seeds; bin/test --seed SEED --count 1 RandomScalingTest repeats one")
                .isEmpty();
    }

    private static void play(StatefulSet set, int round, Path temp) throws IOException {
        set.hasMoment &= set.random.nextBoolean();
        int kind = set.random.nextInt(8);
        if (kind < 3 && set.replicas >= 3) {
            set.loseVolume(set.pod(set.random.nextBoolean() ? 0 : set.random.nextInt(set.replicas)));
            disturb(set, 2); // an empty ordinal 0 that is alone cannot know of the other volumes
            return;
        }
        if (kind == 3) set.restore("r" + round, temp);
        if (kind == 4 && !set.hasVolumeFromBeforeTheRestore()) set.restoreId = "";
        set.scale(set.random.nextInt(1, StatefulSet.PODS + 1));
        disturb(set, 1);
    }

    private static void disturb(StatefulSet set, int replicasMin) throws IOException {
        SplittableRandom random = set.random;
        int faults = random.nextInt(6);
        for (int fault = 0; fault < faults; fault++) {
            set.pass(random.nextLong(random.nextBoolean() ? SECOND : 10 * SECOND));
            fault(set, set.pod(random.nextInt(StatefulSet.PODS)), replicasMin);
        }
        set.pass(random.nextLong(15 * SECOND));
        set.script.net.heal();
        for (Host host : set.script.hosts) host.disk().faults(_ -> null);
        if (set.replicas == 0) set.scale(random.nextInt(replicasMin, StatefulSet.PODS + 1));
        if (faults > 0 && !set.settles()) followAdvice(set);
        set.expectWhole();
    }

    private static void fault(StatefulSet set, Host host, int replicasMin) {
        SplittableRandom random = set.random;
        long nanos = random.nextLong(20 * SECOND);
        int kind = random.nextInt(11);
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
            default -> set.scale(random.nextInt(replicasMin, StatefulSet.PODS + 1));
        }
    }

    private static void followAdvice(StatefulSet set) throws IOException {
        Matcher advice = ADVICE.matcher(set.waits().toString());
        assertThat(advice.find()).as("advice in %s", set.waits()).isTrue();
        int wanted = set.replicas;
        set.note("as advised");
        set.scale(Integer.parseInt(advice.group(1)));
        assertThat(set.replicas).as("the advised size").isGreaterThan(wanted);
        if (!set.settles()) followAdvice(set); // a pod that was away may know of more members
        set.expectWhole();
        set.scale(wanted);
    }
}
