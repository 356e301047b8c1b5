package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteResponse;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateResponse;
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

    private Rpc.Answer<MemberPromoteResponse> promoteAcrossAnElection(Runnable meanwhile) {
        script.run(Script.SECOND);
        Host old = script.leader();
        script.isolate(old, true);
        // A change that cannot commit keeps the next one out of the log.
        MemberUpdateRequest update = MemberUpdateRequest.newBuilder()
                .setID(id)
                .addPeerURLs(Setups.peerUrl(learner.number()))
                .build();
        script.send(old, "Cluster/MemberUpdate", update, MemberUpdateResponse.parser(), PATIENCE_NANOS);
        script.run(Script.SECOND / 10);
        MemberPromoteRequest promote =
                MemberPromoteRequest.newBuilder().setID(id).build();
        var promotion =
                script.send(old, "Cluster/MemberPromote", promote, MemberPromoteResponse.parser(), PATIENCE_NANOS);

        script.leaderOtherThan(old);
        meanwhile.run();
        script.isolate(old, false);
        script.until("the promotion is answered", () -> promotion.answer != null);
        return promotion.get();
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
        var promote = MemberPromoteRequest.newBuilder().setID(id).build();
        var promotion =
                script.send(leader, "Cluster/MemberPromote", promote, MemberPromoteResponse.parser(), PATIENCE_NANOS);
        script.run(Script.SECOND / 20);
        learner.kill(false);
        script.core.putAll(leader, 20, "v");
        script.until("the promotion is answered", () -> promotion.answer != null);

        assertThat(promotion.get()).asString().contains("in sync with leader");
        assertThat(script.member(leader).membership().voters()).isEqualTo(3);
    }

    @Test
    void aLearnerThatIsStillReadyIsPromoted() {
        assertThat(promoteAcrossAnElection(() -> {})).isInstanceOf(Rpc.Answered.class);
        assertThat(script.member(script.leader()).membership().voters()).isEqualTo(4);
    }
}
