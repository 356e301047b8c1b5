package io.binnacle.prove.swap;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A few swap histories; {@code bin/prove swap} runs them in full. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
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
        long seed = Seed.value();
        for (int i = 0; i < count; i++) {
            Path directory = Files.createDirectory(temp.resolve("history" + i));
            SwapProof proof = new SwapProof(server, Needs.etcd37(), Needs.etcd36(), directory, seed + i);
            assertThat(proof.run((seed + i) % 2 == 0, (seed + i) % 4 < 2))
                    .as("-Dtest.seed=%d", seed + i)
                    .isEmpty();
            Directories.delete(directory);
        }
    }
}
