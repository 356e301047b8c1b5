package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.consensus.LocalMember;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two members is removed and leaves for good, while the other loses power. */
class RemovalCrashTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRemainingMemberLeadsAloneOnceEitherHasAppliedTheRemoval(boolean seenByTheRemoved) throws Exception {
        for (long seed = 1; seed <= 10; seed++) {
            Script script = Script.strict(seed);
            script.found(2);
            Host stays = script.leader();
            Host leaves = script.follower();
            long id = script.member(leaves).id();
            LocalMember witness = script.member(seenByTheRemoved ? leaves : stays);
            script.net.overrides.latencyNanos = 5 * MILLI;
            script.core.settle();

            script.core.proposeChange(stays, ConfChangeType.REMOVE_NODE, id, null);
            script.until("the removal", () -> witness.membership().member(id) == null);
            stays.kill(true);
            leaves.kill(false);
            script.start(stays);
            script.run(5 * SECOND);

            assertThat(script.core.leadership(stays).leadsAlone())
                    .as("seed %d", seed)
                    .isTrue();
        }
    }
}
