package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** What a learner has stored counts for no quorum. */
class LearnerQuorumTest {

    @Test
    void aLeaderThatReachesOnlyALearnerCommitsNothing() throws IOException {
        Script script = new Script(1, 2, 10_000);
        script.grow(true);
        Host leader = script.leader();
        Host voter = script.follower();

        script.isolate(voter, true);
        assertThat(script.api.tryPut(leader, "k", ""))
                .as("a put without a quorum")
                .isInstanceOf(Rpc.Failed.class);
    }
}
