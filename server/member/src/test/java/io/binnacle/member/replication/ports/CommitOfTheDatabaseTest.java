package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * A commit index change alone is not synced, so after a power loss the database may contain an entry that the log does
 * not record as committed. In that state, the leader of a two-member cluster could neither commit without the other
 * member nor send it a snapshot.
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
            life.run(() -> before.database().backend().consistentIndex()
                    == before.published().appliedIndex());
            disk.powerLoss(random);

            LocalMember after = new SimMember(random, new SimTime()).open(disk, SimMember.setup(10_000));

            assertThat(after.published().appliedIndex())
                    .as("seed " + seed)
                    .isEqualTo(after.database().backend().consistentIndex());
            after.close();
        }
    }
}
