package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member is killed while it records a received snapshot, and the power fails during its next start. */
class InterruptedSnapshotTest {

    private static boolean syncsLog(DiskOperation operation) {
        return operation.kind() == DiskOperation.Kind.SYNC
                && operation.path().toString().endsWith(".wal");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void theDatabaseIsNeverAheadOfWhatIsLeftOfTheLog(int fatalSync) throws IOException {
        long first = Seed.value();
        for (long seed = first; seed < first + Seed.count(6); seed++) {
            Script script = new Script(seed, 3, 10);
            Host victim = script.follower();
            victim.kill(false);
            for (int key = 0; key < 40; key++) script.put(script.leader(), "k" + key, "v");

            int[] syncs = {-1};
            victim.disk().faults(operation -> {
                if (syncs[0] < 0 && operation.path().toString().contains("/snap/tmp")) syncs[0] = 0;
                return syncs[0] >= 0 && syncsLog(operation) && ++syncs[0] == fatalSync
                        ? new DiskFault.PowerLoss()
                        : null;
            });
            script.start(victim);
            script.until("it is killed", () -> script.deaths.containsKey(victim));

            victim.disk().faults(operation -> syncsLog(operation) ? new DiskFault.PowerLoss() : null);
            script.start(victim);
            victim.kill(true);
            victim.disk().faults(_ -> null);
            script.start(victim);

            assertThat(script.deaths).as("seed %d", seed).isEmpty();
            assertThat(script.get(script.leader(), "k39").getCount()).isEqualTo(1);
            script.awaitReady();
        }
    }
}
