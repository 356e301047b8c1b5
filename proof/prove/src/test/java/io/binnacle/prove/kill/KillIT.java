package io.binnacle.prove.kill;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a few kills; {@code bin/prove kill} runs the full count. */
@Covers(
        seconds = 25,
        paths = {"engine/wal/src/main", "engine/bolt/src/main", "engine/backend/src/main", "prove/kill/"})
final class KillIT {
    @Test
    @FullTest
    void realEtcdLosesNothingAcknowledgedWhenKilled(@TempDir Path temp) throws Exception {
        kills(Needs.etcd37().server(), temp, Seed.count(5));
    }

    @Test
    void ourServerLosesNothingAcknowledgedWhenKilled(@TempDir Path temp) throws Exception {
        kills(Needs.ourServer(), temp, Seed.count(1, 3));
    }

    @LongTest
    @Test
    void ourServerLosesNothingWhenKilledInADefragmentation(@TempDir Path temp) throws Exception {
        long seed = Seed.value();
        int count = Seed.count(3);
        assertThat(new DefragKillProof(Needs.ourServer(), Needs.etcd37(), temp, seed).run(count))
                .as("-Dtest.seed=%d", seed)
                .isEmpty();
    }

    private static void kills(ServerCommand server, Path temp, int count) throws Exception {
        long seed = Seed.value();
        KillProof proof = new KillProof(server, temp, seed);
        assertThat(proof.run(count)).as("-Dtest.seed=%d", seed).isEmpty();
        System.out.println(server.name() + ": " + count + " kills, " + proof.operations() + " operations");
    }
}
