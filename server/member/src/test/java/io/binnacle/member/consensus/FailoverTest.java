package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests how long a cluster stays leaderless after its leader dies, and how soon a member is back. */
class FailoverTest {

    private static final long SEED = Seed.value();
    private static final int KILLS = Seed.count(100, 500);
    /** 1.5 times the one-second election timeout. */
    private static final long MOST_NANOS = TimeUnit.MILLISECONDS.toNanos(1500);

    @Test
    void theTwoThatAreLeftNeverSplitTheirVotes() throws Exception {
        kill("m1", "m2", "m3");
    }

    @Test
    void norDoTheFourThatAreLeftOfFive() throws Exception {
        kill("m1", "m2", "m3", "m4", "m5");
    }

    @Test
    void aStartingMemberSoonRepeatsAPublicationThatNeverReachedTheLeader() throws Exception {
        SimGroup group = new SimGroup(SEED);
        group.found("m1", "m2", "m3");
        SimGroup.Node follower = group.node(group.awaitLeader().equals(group.node("m1")) ? "m2" : "m1");
        long id = follower.member().id();
        follower.crash(false);
        group.network.cut((from, unused) -> from == id);
        follower.start();
        group.pass(500);
        assertThat(follower.member().health().isReady()).isFalse();

        group.network.heal();
        group.pass(2000);

        assertThat(follower.member().health().isReady()).isTrue();
    }

    @Test
    void aNewMemberJoinsAlthoughTheFirstOneItAsksLagsBehind() throws Exception {
        SimGroup group = new SimGroup(SEED);
        group.found("m1", "m2", "m3");
        long lagging = group.node("m1").member().id();
        group.network.cut((from, to) -> from == lagging || to == lagging);
        group.pass(5000);
        Member added = new Member(0x4444, List.of(SimGroup.url("m4")), true, "", List.of());
        assertThat(group.change(group.node("m2"), ConfChangeType.ADD_LEARNER_NODE, added.id(), added.toJson()))
                .isInstanceOf(Outcome.Done.class);

        SimGroup.Node joined = group.newcomer("m4", List.of("m1", "m2", "m3", "m4"));
        joined.start(SimGroup.remote(url -> group.node(url.equals(SimGroup.url("m1")) ? "m1" : "m2")));

        assertThat(joined.member().id()).isEqualTo(added.id());
    }

    private static void kill(String... members) throws Exception {
        SimGroup group = new SimGroup(SEED);
        group.network.inOrder();
        group.found(members);
        for (int kill = 1; kill <= KILLS; kill++) {
            SimGroup.Node leader = group.awaitLeader();
            group.settle();
            long diedNanos = group.time.nanos();
            leader.crash(false);

            SimGroup.Node next = group.awaitLeader();

            assertThat(group.time.nanos() - diedNanos)
                    .as("-Dtest.seed=%d, kill %d", SEED, kill)
                    .isLessThan(MOST_NANOS);
            long term = next.member().raft().leadership().term();
            leader.start();
            group.until(
                    "all follow",
                    () -> group.running().stream()
                            .allMatch(node -> node.member().raft().leadership().term() == term));
        }
    }
}
