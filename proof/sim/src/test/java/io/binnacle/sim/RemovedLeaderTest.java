package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.raft.Role;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.world.Host;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * When an operator removes the leader, the others continue immediately regardless of which of its messages reach them,
 * and it serves no stale responses.
 */
class RemovedLeaderTest {

    @Test
    void whoeverIsAskedTheAnswerIsThatItIsDone() throws Exception {
        for (int members = 2; members <= 3; members++) {
            for (int asked = 0; asked < members; asked++) {
                Script script = new Script(members, members, 10_000);
                script.run(6 * SECOND); // connections count only after 5 s
                Host leader = script.leader();

                var removal = script.api.sendRemove(script.hosts.get(asked), leader);

                assertThat(ApiCalls.response(script.api.await(removal)).getMembersList())
                        .as("%d members, host %d asked", members, asked + 1)
                        .isNotEmpty();
                assertThat(script.end(leader)).contains("Removed");
                script.hosts.remove(leader);
                script.put(script.leader(), "k", "after");
                script.converged();
            }
        }
    }

    /**
     * Known etcd bug: the remaining member never learned that the removal was committed, and waited for the vote of a
     * member that had stopped.
     */
    @Test
    void theOtherOfTwoGoesOnWhateverMomentTheyLoseEachOther() throws Exception {
        for (int after = 0; after < 16; after++) {
            Script script = new Script(after, 2, 10_000);
            script.run(6 * SECOND);
            script.net.slowNanosMax = 20 * MILLI;
            Host leaves = script.leader();
            Host stays = script.follower();
            script.api.sendRemove(leaves, leaves);
            script.run(after * 6L * MILLI);
            script.net.cut(leaves, stays, true);
            script.run(3 * SECOND);
            script.net.cut(leaves, stays, false);

            script.run(10 * SECOND); // long enough for it to stop if its removal was committed
            assertThat(script.put(stays, "k", "after"))
                    .as("cut after %d ms", 6 * after)
                    .isPositive();
        }
    }

    /** etcd stays without a leader: the removed member cannot campaign, and refuses its vote to a shorter log. */
    @Test
    void theOtherOfTwoLearnsOfTheCommitFromARemovedMemberThatReturnsWithALongerLog() throws Exception {
        Script script = Script.strict(Seed.value());
        script.net.overrides.latencyNanos = 5 * MILLI;
        Host leaves = script.found(2);
        script.core.settle();
        Host stays = script.follower();
        script.put(leaves, "k", "acknowledged");
        RaftNode old = script.core.raft(leaves);
        RaftNode other = script.core.raft(stays);
        long removal = old.lastIndex() + 1;
        script.core.appendOwnRemoval(leaves);
        script.until("the other has the removal", () -> other.lastIndex() == removal);
        script.net.cut(leaves, stays, true);
        script.core.put(leaves, "k", "never committed");
        assertThat(script.end(leaves)).contains("Removed");
        script.net.cut(leaves, stays, false);
        script.run(10 * SECOND);
        assertThat(old.lastIndex()).isGreaterThan(other.lastIndex());
        assertThat(other.role()).as("it waits for the removed member").isEqualTo(Role.PRE_CANDIDATE);

        script.start(leaves);
        script.until("the other leads", () -> script.leadership(stays).local());

        assertThat(script.api.value(stays, "k")).isEqualTo("acknowledged");
        assertThat(script.put(stays, "k", "after")).isPositive();
    }

    @Test
    void aRemovedLeaderReadsNothingOldOnceTheOthersHaveGoneOn() throws Exception {
        for (int seed = 1; seed <= 8; seed++) {
            Script script = new Script(seed, 2, 10_000);
            script.run(6 * SECOND);
            Host leaves = script.leader();
            Host stays = script.follower();
            script.put(leaves, "k", "old");
            var removal = script.api.sendRemove(leaves, leaves);
            while (removal.answer == null) script.run(100_000);
            script.isolate(leaves, true);
            var written = script.api.sendPut(stays, "k", "new", 3 * SECOND);
            while (written.answer == null) script.run(100_000);
            assertThat(written.get()).isInstanceOf(Answer.Answered.class);

            assertThat(script.api.await(script.api.sendGet(leaves, "k", 3 * SECOND)))
                    .as("seed %d", seed)
                    .isInstanceOf(Answer.Failed.class);
        }
    }

    /** One of two members is removed and leaves for good, while the other loses power. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theRemainingMemberLeadsAloneOnceEitherHasAppliedTheRemoval(boolean seenByTheRemoved) throws Exception {
        for (long seed = 1; seed <= 10; seed++) {
            Script script = Script.strict(seed);
            Host stays = script.found(2);
            Host leaves = script.follower();
            long id = script.id(leaves);
            LocalMember witness = script.member(seenByTheRemoved ? leaves : stays);
            script.net.overrides.latencyNanos = 5 * MILLI;
            script.core.settle();

            script.core.proposeChange(stays, ConfChangeType.REMOVE_NODE, id, null);
            script.until("the removal", () -> witness.membership().member(id) == null);
            stays.kill(true);
            leaves.kill(false);
            script.start(stays);
            script.run(5 * SECOND);

            assertThat(script.leadership(stays).leadsAlone())
                    .as("seed %d", seed)
                    .isTrue();
        }
    }
}
