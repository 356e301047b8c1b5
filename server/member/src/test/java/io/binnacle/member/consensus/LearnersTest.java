package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A learner becomes a voter only through promotion, and then stays one. */
class LearnersTest {

    private static final long ID = 0x4444;
    private static final Bytes PROMOTION = Bytes.utf8("{\"id\":" + ID + ",\"peerURLs\":null,\"isPromote\":true}");

    private final long seed = Seed.value();
    private final SimGroup group = new SimGroup(seed);

    private static Member learner(String url) {
        return new Member(ID, List.of(url), true, "", List.of());
    }

    private SimGroup.Node join(String... founders) throws Exception {
        group.found(founders);
        assertThat(group.change(
                        group.awaitLeader(),
                        ConfChangeType.ADD_LEARNER_NODE,
                        ID,
                        learner(SimGroup.url("m9")).toJson()))
                .isInstanceOf(Outcome.Done.class);
        group.settle();
        List<String> all = new ArrayList<>(List.of(founders));
        all.add("m9");
        SimGroup.Node joined = group.newcomer("m9", all);
        joined.start(SimGroup.remote(group.awaitLeader()));
        group.awaitReady();
        group.settle();
        return joined;
    }

    /** Updating a learner's peer URLs must not promote it, a problem reported against etcd. */
    @Test
    void oneThatMovesStaysALearner() throws Exception {
        SimGroup.Node joined = join("m1", "m2", "m3");

        // as encoded by a member update request
        Member moved = new Member(ID, List.of("http://127.0.0.1:9999"), false, "", List.of());
        assertThat(group.change(group.awaitLeader(), ConfChangeType.UPDATE_NODE, ID, moved.toJson()))
                .isInstanceOf(Outcome.Done.class);
        group.settle();

        for (SimGroup.Node node : group.running()) {
            Member known = node.member().membership().member(ID);
            assertThat(known).isEqualTo(group.describe(joined));
            assertThat(node.member().consensus().raft().confState().learners()).containsExactly(ID);
        }
        assertThat(group.describe(joined).learner()).isTrue();
        assertThat(group.describe(joined).peerUrls()).containsExactly("http://127.0.0.1:9999");
        assertThat(group.describe(joined).name()).isEqualTo("m9");
    }

    /** Forcing a new cluster must also remove learners, a problem reported against etcd. */
    @Test
    void aMemberThatIsForcedToBeAloneDropsThemToo() throws Exception {
        join("m1", "m2", "m3");
        SimGroup.Node alone = group.node("m1");
        for (SimGroup.Node node : group.running()) node.crash(false);

        alone.setup = forced(alone.setup);
        alone.start();
        group.awaitReady();

        assertThat(alone.member().membership().members())
                .extracting(Member::name)
                .containsExactly("m1");
        assertThat(alone.member().membership().removed()).hasSize(3).contains(ID);
        assertThat(alone.member().consensus().raft().confState().learners()).isEmpty();
        SimGroup.Put put = alone.put("k", "v");
        group.until("it writes alone", put::done);
        assertThat(put.succeeded()).isTrue();
    }

    /** etcd 3.5 releases did not always persist a promotion in the database. */
    @Test
    void whoseDatabaseNeverLearntOfThePromotionCountsItsVoteByTheLog() throws Exception {
        for (long snapshotCount : new long[] {1, 10_000}) {
            SimGroup old = new SimGroup(seed);
            old.found(setup -> GroupTest.limited(setup, snapshotCount, 5, 1 << 20), "m1");
            SimGroup.Node node = old.node("m1");
            Bytes record = learner(SimGroup.url("m9")).toJson();
            assertThat(old.change(node, ConfChangeType.ADD_LEARNER_NODE, ID, record))
                    .isInstanceOf(Outcome.Done.class);
            SimGroup.Node joined = old.newcomer("m9", List.of("m1", "m9"));
            joined.start(SimGroup.remote(node));
            old.awaitReady();
            assertThat(old.change(node, ConfChangeType.ADD_NODE, ID, PROMOTION)).isInstanceOf(Outcome.Done.class);
            SimGroup.Put put = node.put("k", "v");
            old.until("it is written", put::done);
            old.pass(1000); // snapshots are taken
            node.member().applying().onApply(() -> {
                node.member().database().backend().put(Bucket.MEMBERS, Bytes.utf8(Member.hex(ID)), record);
                node.member().database().backend().maintained();
            });
            old.pass(1000);
            node.stop();

            node.start();

            assertThat(node.member().consensus().raft().confState().voters())
                    .as("snapshots after %d", snapshotCount)
                    .containsExactlyInAnyOrder(node.member().id(), ID);
            assertThat(node.member().membership().voters()).isEqualTo(2);
            old.awaitReady();
        }
    }

    private static MemberSetup forced(MemberSetup from) {
        return new MemberSetup(
                from.attributes(),
                new MemberSetup.Cluster(
                        from.cluster().advertisePeerUrls(),
                        from.cluster().initialCluster(),
                        from.cluster().initialClusterToken(),
                        from.cluster().joinsExisting(),
                        from.cluster().learnersMax(),
                        true),
                from.timing(),
                from.log(),
                from.storage());
    }
}
