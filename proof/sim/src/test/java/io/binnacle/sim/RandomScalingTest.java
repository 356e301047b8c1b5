package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.sim.world.Violation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each seed plays a {@link PodScenario}. Once its faults end, the voters are the pods and no write is lost. A person is
 * needed only for what a pod asks of the {@link PodOperator}.
 */
class RandomScalingTest {
    private static final int SHOWN_MAX = 10;

    @Test
    void theMembersFollowTheReplicas(@TempDir Path temp) throws IOException {
        List<Long> failed = new ArrayList<>();
        long first = Seed.value();
        for (long seed = first; seed - first < Seed.count(8, 200) && failed.size() < SHOWN_MAX; seed++) {
            StatefulSet set = new StatefulSet(seed);
            try {
                new PodScenario(set, temp).play();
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
}
