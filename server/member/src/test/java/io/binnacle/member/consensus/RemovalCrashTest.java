package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.raft.confchange.ConfChangeType;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of two members is removed and leaves for good, while the other loses power. */
class RemovalCrashTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRemainingMemberLeadsAloneOnceEitherHasAppliedTheRemoval(boolean seenByTheRemoved) throws Exception {
        for (long seed = 1; seed <= 10; seed++) {
            SimGroup group = new SimGroup(seed);
            group.found("m1", "m2");
            SimGroup.Node stays = group.awaitLeader();
            SimGroup.Node leaves = group.node(stays.equals(group.node("m1")) ? "m2" : "m1");
            long id = leaves.member().id();
            LocalMember witness = (seenByTheRemoved ? leaves : stays).member();
            group.network.inOrder();
            group.settle();

            stays.member()
                    .raft()
                    .proposeConfChange(
                            ConfChangeType.REMOVE_NODE, id, null, Leadership.ANY_TERM, Long.MAX_VALUE, unused -> {});
            group.until("the removal", () -> witness.membership().member(id) == null);
            stays.crash(true);
            leaves.crash(false);
            stays.start();
            group.pass(5000);

            assertThat(stays.member().raft().leadership().leadsAlone())
                    .as("seed %d", seed)
                    .isTrue();
        }
    }
}
