package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.Agent;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** A sole voter serves reads locally, but another current or former member may already have acknowledged a write. */
class SoleVoterTest {

    private final long seed = Seed.value();
    private final SimGroup group = new SimGroup(seed);

    @Test
    void whoIsLeftOfTwoReadsWhatTheOtherHadAcknowledged() throws Exception {
        group.network.inOrder();
        group.found("m1", "m2");
        group.settle();
        SimGroup.Node leaves = group.awaitLeader();
        SimGroup.Node stays = group.running().stream()
                .filter(node -> node != leaves)
                .findFirst()
                .orElseThrow();
        long id = leaves.member().id();

        Consensus old = leaves.member().consensus();
        long last = old.raft().lastIndex();
        // The member appends its own removal while still leader, as happens when the other member cannot take over in
        // time.
        old.execute(() -> old.raft().proposeConfChange(new ConfChange(77, true, ConfChangeType.REMOVE_NODE, id, null)));
        leaves.member().agents().wakeCore();
        group.until("its removal is in the log", () -> old.raft().lastIndex() > last);
        SimGroup.Put put = leaves.put("k", "new");
        group.until(
                "the other has applied it",
                () -> stays.member().membership().removed().contains(id));
        withoutApply(
                stays,
                "it leads alone",
                () -> stays.member().raft().leadership().local()
                        && stays.member().raft().leadership().soleVoter());
        SimGroup.Read read = stays.read("k");
        boolean atOnce = read.done;
        stays.handles.getFirst().stall(false);
        group.until("both are answered", () -> read.done && put.done());

        assertThat(put.succeeded()).isTrue();
        assertThat(atOnce)
                .as("seed %d: what is committed is not applied yet", seed)
                .isFalse();
        assertThat(read.value).isEqualTo("new");
        group.until("it reads by itself", () -> stays.read("k").done);
    }

    @Test
    void whoPromotesALearnerReadsWhatThatOneHasAcknowledged() throws Exception {
        group.found("m1");
        SimGroup.Node alone = group.awaitLeader();
        long id = 0x2222;
        Bytes learner = new Member(id, List.of(SimGroup.url("m2")), true, "", List.of()).toJson();
        assertThat(group.change(alone, ConfChangeType.ADD_LEARNER_NODE, id, learner))
                .isInstanceOf(Outcome.Done.class);
        SimGroup.Node joined = group.newcomer("m2", List.of("m1", "m2"));
        joined.start(SimGroup.remote(alone));
        group.awaitReady();
        group.settle();
        assertThat(alone.read("k").done).as("with a learner beside it").isTrue();

        Bytes promotion = Bytes.utf8("{\"id\":" + id + ",\"peerURLs\":null,\"isPromote\":true}");
        alone.member()
                .raft()
                .proposeConfChange(
                        ConfChangeType.ADD_NODE, id, promotion, Leadership.ANY_TERM, Long.MAX_VALUE, outcome -> {});
        withoutApply(
                alone, "the other has a vote", () -> !group.describe(joined).learner());
        SimGroup.Put put = joined.put("k", "new");
        withoutApply(alone, "the other has answered", put::done);
        assertThat(put.succeeded()).isTrue();
        SimGroup.Read read = alone.read("k");
        alone.handles.getFirst().stall(false);
        group.until("the read is answered", () -> read.done);

        assertThat(read.value).isEqualTo("new");
    }

    /** Runs everything except one member's apply loop, and leaves that member's core stalled. */
    private void withoutApply(SimGroup.Node node, String what, BooleanSupplier done) {
        node.handles.getFirst().stall(true);
        List<Agent> agents = node.member().agents().core();
        group.until(what, () -> {
            try {
                for (Agent agent : agents.subList(0, 3)) agent.doWork();
            } catch (Exception failed) {
                throw new AssertionError(failed);
            }
            return done.getAsBoolean();
        });
    }
}
