package io.binnacle.etcdbrctl.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real writer against {@link Operators} and {@link Recoveries}. */
@Tag("slow")
class RandomWriterTest {
    private static final int STEPS = 30;
    private static final int RECOVERY_STEPS = 12;
    private static final int REPORT_SEEDS = 500;
    private static final int FAILURES_MAX = 10;

    private static List<String> play(long seed, Path temp) throws InterruptedException {
        return World.play(seed, temp, world -> {
            new Operators(world).act(STEPS);
            return List.copyOf(world.trace);
        });
    }

    @Test
    void whatIsCalledRestorableRestoresAndTheWindowIsKept(@TempDir Path temp) throws InterruptedException {
        long first = Seed.value();
        for (int run = 0; run < Seed.count(3, 10); run++) play(first + run, temp);
    }

    @Test
    void everyLivingClusterIsBackedUpAndAPlainRestoreNeverReturnsAnother(@TempDir Path temp)
            throws InterruptedException {
        long first = Seed.value();
        SortedMap<Long, AssertionError> failed = new TreeMap<>();
        for (int run = 0; run < Seed.count(20, 500) && failed.size() < FAILURES_MAX; run++) {
            try {
                World.play(first + run, temp, world -> {
                    new Recoveries(world).act(RECOVERY_STEPS);
                    return world;
                });
            } catch (AssertionError e) {
                failed.put(first + run, e); // a long run goes on, so that it shows more than one fault
            }
            if ((run + 1) % REPORT_SEEDS == 0) System.out.println(run + 1 + " seeds ran; failed: " + failed.keySet());
        }
        if (!failed.isEmpty()) {
            throw new AssertionError(
                    "these seeds fail: " + failed.keySet(), failed.firstEntry().getValue());
        }
    }

    @Test
    void aSeedReplaysExactly(@TempDir Path temp) throws InterruptedException {
        long seed = Seed.value();
        assertThat(play(seed, temp)).hasSizeGreaterThan(STEPS).isEqualTo(play(seed, temp));
    }
}
