package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.base.Seed;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Whom {@code --force-new-cluster} takes for a voter. */
class ForcedStartTest {

    @Test
    void aSoleVoterThatHasRefusedAnAdditionLosesNoAcknowledgedWrite() throws IOException {
        Script script = new Script(Seed.value(), 1, 10_000);
        Host host = script.host(1);
        script.run(SECOND); // its database then lists it
        var twin = MemberAddRequest.newBuilder().addPeerURLs(Setups.peerUrl(1)).build();
        for (int round = 0; round < 5; round++) {
            assertThat(script.ask(host, "Cluster/MemberAdd", twin, MemberAddResponse.parser()))
                    .isInstanceOf(Rpc.Failed.class)
                    .asString()
                    .contains("Peer URLs already exists");
            script.put(host, "k", "v" + round);
            host.kill(true);

            script.force(host);

            assertThat(script.api.value(host, "k")).isEqualTo("v" + round);
        }
    }

    @Test
    void aForcedLearnerBecomesTheVoterAndStartsAgainWithoutTheFlag() throws IOException {
        Script script = new Script(Seed.value(), 1, 10_000);
        Host learner = script.grow(true);
        script.hosts.forEach(host -> host.kill(false));
        script.forkHistory();

        script.force(learner);

        script.until("the learner votes", learner::votes);
        script.put(learner, "k", "v");
        learner.kill(true);
        script.start(learner);
        assertThat(script.api.value(learner, "k")).isEqualTo("v");
    }
}
