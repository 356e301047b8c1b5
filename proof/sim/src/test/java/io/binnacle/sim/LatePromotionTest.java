package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteResponse;
import io.binnacle.base.Seed;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** A leader finds a learner ready, and the promotion has to wait. Whoever leads when its turn comes judges anew. */
class LatePromotionTest {

    private static final long PATIENCE_NANOS = 30 * Script.SECOND;

    private final Script script = new Script(Seed.value(), 3, 10_000);
    private final Host learner = script.grow(true);
    private final long id = script.member(learner).id();

    LatePromotionTest() throws IOException {}

    private Script.Pending<MemberPromoteResponse> promote(Host through) {
        var request = MemberPromoteRequest.newBuilder().setID(id).build();
        return script.send(through, "Cluster/MemberPromote", request, MemberPromoteResponse.parser(), PATIENCE_NANOS);
    }

    private Rpc.Answer<MemberPromoteResponse> promoteAcrossAnElection(Runnable meanwhile) {
        script.run(Script.SECOND);
        Host old = script.leader();
        script.isolate(old, true);
        // A change that cannot commit keeps the next one out of the log.
        script.api.sendUpdate(old, id, Setups.peerUrl(learner.number()));
        script.run(Script.SECOND / 10);
        var promotion = promote(old);

        script.leaderOtherThan(old);
        meanwhile.run();
        script.isolate(old, false);
        return script.api.await(promotion);
    }

    @Test
    void aLearnerThatHasFallenBehindSinceIsNotPromoted() {
        var answer = promoteAcrossAnElection(() -> {
            learner.kill(false);
            script.puts(script.leader(), "k", 20);
        });

        assertThat(answer).isInstanceOf(Rpc.Failed.class).asString().contains("in sync with leader");
        assertThat(script.member(script.leader()).membership().voters()).isEqualTo(3);
    }

    @Test
    void aLearnerThatFallsBehindWhileItsPromotionIsQueuedIsNotPromoted() {
        script.run(Script.SECOND);
        Host leader = script.leader();
        script.net.overrides.latencyNanos = Script.SECOND / 10;
        script.puts(leader, "k", 20); // so that one more entry leaves the learner within a tenth of the log
        script.core.update(leader, PATIENCE_NANOS, _ -> {});
        var promotion = promote(leader);
        script.run(Script.SECOND / 20);
        learner.kill(false);
        script.core.putAll(leader, 20, "v");

        assertThat(script.api.await(promotion)).asString().contains("in sync with leader");
        assertThat(script.member(leader).membership().voters()).isEqualTo(3);
    }

    @Test
    void aLearnerThatIsStillReadyIsPromoted() {
        assertThat(promoteAcrossAnElection(() -> {})).isInstanceOf(Rpc.Answered.class);
        assertThat(script.member(script.leader()).membership().voters()).isEqualTo(4);
    }
}
