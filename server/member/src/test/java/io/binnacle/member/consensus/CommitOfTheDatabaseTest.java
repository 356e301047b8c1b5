package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * A commit index alone is not synced, so after a loss of power the database may hold an entry that the log does not
 * know to be committed. A leader of two that is in this state could neither commit without the other member nor send it
 * a snapshot.
 */
class CommitOfTheDatabaseTest {

    private static final int LOSSES = 20;

    @Test
    void whatTheDatabaseHoldsIsAppliedFromTheStart() throws Exception {
        for (int seed = 1; seed <= LOSSES; seed++) {
            Random random = new Random(seed);
            SimDisk disk = new SimDisk(random);
            disk.createDirectories(Path.of("/d"));
            SimMember life = new SimMember(random, new SimTime());
            LocalMember before = life.start(disk, SimMember.setup(10_000));
            life.run(() ->
                    before.backend().consistentIndex() == before.published().appliedIndex());
            disk.powerLoss(random);

            LocalMember after = new SimMember(random, new SimTime()).open(disk, SimMember.setup(10_000));

            assertThat(after.published().appliedIndex())
                    .as("seed " + seed)
                    .isEqualTo(after.backend().consistentIndex());
            after.close();
        }
    }
}
