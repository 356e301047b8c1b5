package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteResponse;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.raft.core.RaftNode;
import io.binnacle.sim.check.QuorumCheck;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A learner becomes a voter only through promotion, and then stays one. Until then it counts for no quorum. */
class LearnersTest {

    private static final long ID = 0x4444;

    private final Script script = Script.strict(Seed.value());

    private Host join() throws Exception {
        script.found(3);
        script.core.change(script.leader(), ConfChangeType.ADD_LEARNER_NODE, ID, CoreCalls.learner(ID, 4));
        script.core.settle();

        Host joined = script.join();
        script.awaitReady();
        script.core.settle();
        return joined;
    }

    /** Updating a learner's peer URLs must not promote it, a problem reported against etcd. */
    @Test
    void aLearnerThatMovesStaysALearner() throws Exception {
        Host joined = join();

        // as encoded by a member update request
        Member moved = new Member(ID, List.of("http://127.0.0.1:9999"), false, "", List.of());
        script.core.change(script.leader(), ConfChangeType.UPDATE_NODE, ID, moved.toJson());
        script.core.settle();

        for (Host host : script.running()) {
            Member known = script.member(host).membership().member(ID);
            assertThat(known).isEqualTo(script.core.listing(joined));
            assertThat(script.core.raft(host).confState().learners()).containsExactly(ID);
        }
        assertThat(script.core.listing(joined).learner()).isTrue();
        assertThat(script.core.listing(joined).peerUrls()).containsExactly("http://127.0.0.1:9999");
        assertThat(script.core.listing(joined).name()).isEqualTo("m4");
    }

    /** The core takes a snapshot's configuration at once, while the apply loop may still hold an older change. */
    @Test
    void aMemberThatAppliesTheAdditionAfterASnapshotWithThePromotionCountsItsVote() throws Exception {
        script.keepLog(10, 5, 1 << 20);
        Host leader = script.found(3);
        script.core.settle();
        Host slow = script.follower();
        RaftNode raft = script.core.raft(slow);
        script.core.stall(slow, "apply", 600 * SECOND);
        script.core.change(leader, ConfChangeType.ADD_LEARNER_NODE, ID, CoreCalls.learner(ID, 4));
        long added = script.core.applied(leader);
        script.until("it knows that the addition is committed", () -> raft.committed() >= added);
        script.isolate(slow, true);
        Host joined = script.join();
        script.awaitReady(joined);
        script.core.change(leader, ConfChangeType.ADD_NODE, ID, CoreCalls.promotion(ID));
        script.core.putAll(leader, 100, "v");
        script.isolate(slow, false);
        script.until("it has taken a snapshot", () -> raft.confState().voters().contains(ID));

        slow.resume();
        script.core.settle();

        QuorumCheck.judgeCount(slow, script.member(slow));
        assertThat(raft.confState().voters()).hasSize(4).contains(ID);
    }

    /** Forcing a new cluster must also remove learners, a problem reported against etcd. */
    @Test
    void aMemberThatIsForcedToBeAloneDropsThemToo() throws Exception {
        join();
        Host alone = script.host(1);
        for (Host host : script.running()) host.kill(false);

        script.force(alone);
        script.awaitReady(alone);

        assertThat(script.members(alone)).extracting(Member::name).containsExactly("m1");
        assertThat(script.member(alone).membership().removed()).hasSize(3).contains(ID);
        assertThat(script.core.raft(alone).confState().learners()).isEmpty();
        script.core.putAll(alone, 1, "v");
    }

    /** etcd 3.5 releases did not always persist a promotion in the database. */
    @ParameterizedTest
    @ValueSource(longs = {1, 10_000})
    void whoseDatabaseNeverLearntOfThePromotionCountsItsVoteByTheLog(long snapshotCount) throws Exception {
        script.keepLog(snapshotCount, 5, 1 << 20);
        script.found(1);
        Host host = script.host(1);
        Bytes record = CoreCalls.learner(ID, 2);
        script.core.change(host, ConfChangeType.ADD_LEARNER_NODE, ID, record);
        script.join();
        script.awaitReady();
        script.core.awaitMatch(ID);
        script.core.change(host, ConfChangeType.ADD_NODE, ID, CoreCalls.promotion(ID));
        script.core.putAll(host, 1, "v");
        script.run(SECOND); // snapshots are taken
        script.member(host).applying().onApply(() -> {
            script.member(host).database().backend().put(Bucket.MEMBERS, Bytes.utf8(Member.hex(ID)), record);
            script.member(host).database().backend().maintained();
        });
        script.run(SECOND);
        host.stop();

        script.start(host);

        assertThat(script.core.raft(host).confState().voters())
                .as("snapshots after %d", snapshotCount)
                .containsExactlyInAnyOrder(script.id(host), ID);
        assertThat(script.member(host).membership().voters()).isEqualTo(2);
        script.awaitReady();
    }

    @Test
    void aLeaderThatReachesOnlyALearnerCommitsNothing() {
        script.found(2);
        script.grow(true);
        Host leader = script.leader();
        Host voter = script.follower();

        script.isolate(voter, true);
        assertThat(script.api.tryPut(leader, "k", ""))
                .as("a put without a quorum")
                .isInstanceOf(Answer.Failed.class);
    }

    private Script.Pending<MemberPromoteResponse> promote(Host through) {
        var request = MemberPromoteRequest.newBuilder().setID(ID).build();
        return script.send(through, Rpc.memberPromote(), request, 30 * SECOND);
    }

    /** A leader finds a learner ready, and the promotion has to wait. Whoever leads when its turn comes judges anew. */
    private Answer<MemberPromoteResponse> promoteAcrossAnElection(Consumer<Host> meanwhile) throws Exception {
        Host learner = join();
        script.run(SECOND);
        Host old = script.leader();
        script.isolate(old, true);
        // A change that cannot commit keeps the next one out of the log.
        script.api.sendUpdate(old, ID, Setups.peerUrl(learner.number()));
        script.run(SECOND / 10);
        var promotion = promote(old);

        script.leaderOtherThan(old);
        meanwhile.accept(learner);
        script.isolate(old, false);
        return script.api.await(promotion);
    }

    @Test
    void aLearnerThatHasFallenBehindSinceIsNotPromoted() throws Exception {
        var answer = promoteAcrossAnElection(learner -> {
            learner.kill(false);
            script.puts(script.leader(), "k", 20);
            script.net.overrides.drops = message -> {
                boolean forwarded = message.type() == MessageType.PROP;
                assertThat(forwarded)
                        .as("a forwarded decision, which an etcd leader would take")
                        .isFalse();
                return false;
            };
        });

        assertThat(answer).isInstanceOf(Answer.Failed.class).asString().contains("in sync with leader");
        assertThat(script.member(script.leader()).membership().voters()).isEqualTo(3);
    }

    @Test
    void aLearnerThatFallsBehindWhileItsPromotionIsQueuedIsNotPromoted() throws Exception {
        Host learner = join();
        script.run(SECOND);
        Host leader = script.leader();
        script.net.overrides.latencyNanos = SECOND / 10;
        script.puts(leader, "k", 20); // so that one more entry leaves the learner within a tenth of the log
        script.core.update(leader, 30 * SECOND, _ -> {});
        var promotion = promote(leader);
        script.run(SECOND / 20);
        learner.kill(false);
        script.core.putAll(leader, 20, "v");

        assertThat(script.api.await(promotion)).asString().contains("in sync with leader");
        assertThat(script.member(leader).membership().voters()).isEqualTo(3);
    }

    @Test
    void aLearnerThatIsStillReadyIsPromoted() throws Exception {
        assertThat(promoteAcrossAnElection(_ -> {})).isInstanceOf(Answer.Answered.class);
        assertThat(script.member(script.leader()).membership().voters()).isEqualTo(4);
    }
}
