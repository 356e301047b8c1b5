package io.binnacle.prove.swap;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.Proof;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A few swap histories; {@code bin/prove swap} runs them in full. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 60,
        paths = {
            "engine/wal/src/main",
            "engine/bolt/src/main",
            "engine/backend/src/main",
            "engine/mvcc/src/main",
            "prove/swap/"
        })
final class SwapIT {
    @Test
    @FullTest
    void directoriesSurviveSwapsAmongRealVersions(@TempDir Path temp) throws Exception {
        histories(Needs.etcd37().server(), temp, Seed.count(2));
    }

    @LongTest
    @Test
    void directoriesSurviveSwapsBetweenOurServerAndEtcd(@TempDir Path temp) throws Exception {
        histories(Needs.ourServer(), temp, Seed.count(4));
    }

    private static void histories(ServerCommand server, Path temp, int count) throws Exception {
        Needs.etcd37();
        Needs.etcd36();
        for (long seed = Seed.value(); seed < Seed.value() + count; seed++) {
            assertThat(Proof.SWAP.run(server, temp, seed, 1))
                    .as("-Dtest.seed=%d", seed)
                    .isEmpty();
        }
    }
}
