package io.binnacle.etcdbrctl.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real writer against {@link Operators} and {@link Recoveries}. */
@Tag("slow")
class RandomWriterTest {
    private static final int STEPS = 30;
    private static final int RECOVERY_STEPS = 12;
    private static final int REPORT_SEEDS = 500;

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
        for (int run = 0; run < Seed.count(20, 500); run++) {
            World.play(first + run, temp, world -> {
                new Recoveries(world).act(RECOVERY_STEPS);
                return world;
            });
            if ((run + 1) % REPORT_SEEDS == 0) System.out.println("the seeds up to " + (first + run) + " hold");
        }
    }

    @Test
    void aSeedReplaysExactly(@TempDir Path temp) throws InterruptedException {
        long seed = Seed.value();
        assertThat(play(seed, temp)).hasSizeGreaterThan(STEPS).isEqualTo(play(seed, temp));
    }
}
