package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveResponse;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Seed;
import io.binnacle.member.consensus.ConsensusProbe;
import io.binnacle.raft.Role;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import org.junit.jupiter.api.Test;

/**
 * When an operator removes the leader, the others continue immediately regardless of which of its messages reach them,
 * and it serves no stale responses.
 */
class RemovedLeaderTest {

    private static Script.Pending<MemberRemoveResponse> remove(Script script, Host through, Host removed) {
        MemberRemoveRequest request = MemberRemoveRequest.newBuilder()
                .setID(script.member(removed).id())
                .build();
        return script.send(through, "Cluster/MemberRemove", request, MemberRemoveResponse.parser(), 8 * SECOND);
    }

    private static Script.Pending<RangeResponse> read(Script script, Host host) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(Script.utf8("k")).build();
        return script.send(host, "KV/Range", request, RangeResponse.parser(), 3 * SECOND);
    }

    @Test
    void whoeverIsAskedTheAnswerIsThatItIsDone() throws Exception {
        for (int members = 2; members <= 3; members++) {
            for (int asked = 0; asked < members; asked++) {
                Script script = new Script(members, members, 10_000);
                script.run(6 * SECOND); // connections count only after 5 s
                Host leader = script.leader();

                Script.Pending<MemberRemoveResponse> removal = remove(script, script.hosts.get(asked), leader);
                script.until("it is answered", () -> removal.answer != null);

                assertThat(removal.get())
                        .as("%d members, host %d asked", members, asked + 1)
                        .isInstanceOfSatisfying(
                                Rpc.Answered.class,
                                answer -> assertThat(((MemberRemoveResponse) answer.response()).getMembersCount())
                                        .isPositive());
                script.until("it has ended", () -> script.deaths.containsKey(leader));
                assertThat(script.deaths.get(leader)).isInstanceOf(Life.Removed.class);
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
            script.net.slow(20 * MILLI);
            Host leaves = script.leader();
            Host stays = script.follower();
            remove(script, leaves, leaves);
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
        script.found(2);
        script.core.settle();
        Host leaves = script.leader();
        Host stays = script.follower();
        script.put(leaves, "k", "acknowledged");
        long id = script.member(leaves).id();
        RaftNode old = ConsensusProbe.raft(script.member(leaves));
        RaftNode other = ConsensusProbe.raft(script.member(stays));
        long removal = old.lastIndex() + 1;
        old.proposeConfChange(new ConfChange(77, true, ConfChangeType.REMOVE_NODE, id, null));
        script.member(leaves).agents().wakeCore();
        script.until("the other has the removal", () -> other.lastIndex() == removal);
        script.net.cut(leaves, stays, true);
        script.core.put(leaves, "k", "never committed");
        script.until("it has ended", () -> script.deaths.containsKey(leaves));
        assertThat(script.deaths.get(leaves)).isInstanceOf(Life.Removed.class);
        script.net.cut(leaves, stays, false);
        script.run(10 * SECOND);
        assertThat(old.lastIndex()).isGreaterThan(other.lastIndex());
        assertThat(other.role()).as("it waits for the removed member").isEqualTo(Role.PRE_CANDIDATE);

        script.start(leaves);
        script.until("the other leads", () -> script.core.leadership(stays).local());

        assertThat(script.get(stays, "k").getKvs(0).getValue()).isEqualTo(Script.utf8("acknowledged"));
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
            Script.Pending<MemberRemoveResponse> removal = remove(script, leaves, leaves);
            while (removal.answer == null) script.run(100_000);
            script.isolate(leaves, true);
            var written = script.api.sendPut(stays, "k", "new", 3 * SECOND);
            while (written.answer == null) script.run(100_000);
            assertThat(written.get()).isInstanceOf(Rpc.Answered.class);

            Script.Pending<RangeResponse> read = read(script, leaves);
            script.until("the read is over", () -> read.answer != null);

            assertThat(read.get()).as("seed %d", seed).isInstanceOf(Rpc.Failed.class);
        }
    }
}
