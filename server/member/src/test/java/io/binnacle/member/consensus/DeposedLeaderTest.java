package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.Duty;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a leader has decided never reaches its successor. What a client has asked for does. */
class DeposedLeaderTest {

    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SimGroup group = new SimGroup(Seed.value());
    private final List<Outcome> outcomes = new ArrayList<>();

    private SimGroup.Node found() throws Exception {
        group.found("m1", "m2", "m3");
        group.settle();
        return group.awaitLeader();
    }

    private static long term(SimGroup.Node node) {
        return node.member().raft().leadership().term();
    }

    private SimGroup.Node depose(SimGroup.Node old) {
        SimGroup.Node next =
                group.running().stream().filter(node -> node != old).findFirst().orElseThrow();
        long id = next.member().id();
        old.member().raft().transferLeadership(id);
        group.until("the next leader", () -> old.member().raft().leadership().leader() == id);
        group.settle();
        return next;
    }

    private Outcome addLearner(SimGroup.Node through, long term) {
        Member learner = new Member(9, List.of(SimGroup.url("m9")), true, "", List.of());
        outcomes.clear();
        through.member()
                .raft()
                .proposeConfChange(
                        ConfChangeType.ADD_LEARNER_NODE, 9, learner.toJson(), term, Long.MAX_VALUE, outcomes::add);
        group.until("an outcome", () -> !outcomes.isEmpty());
        return outcomes.getFirst();
    }

    @Test
    void itsMembershipChangeIsRefusedButThatOfItsClientIsForwarded() throws Exception {
        SimGroup.Node old = found();
        long term = term(old);
        SimGroup.Node next = depose(old);

        assertThat(addLearner(old, term)).isEqualTo(new Outcome.Refused(Refusal.NOT_LEADER));
        assertThat(next.member().membership().members()).hasSize(3);

        assertThat(addLearner(old, Leadership.ANY_TERM)).isInstanceOf(Outcome.Done.class);
        assertThat(old.member().membership().members()).hasSize(4);
    }

    @Test
    void itsMembershipChangeIsRefusedEvenWhenItLeadsAgain() throws Exception {
        SimGroup.Node old = found();
        long term = term(old);
        depose(old).member().raft().transferLeadership(old.member().id());
        group.until("it leads again", () -> group.leader() == old);

        assertThat(addLearner(old, term)).isEqualTo(new Outcome.Refused(Refusal.NOT_LEADER));
        assertThat(addLearner(old, term(old))).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void itsChoiceOfASuccessorIsVoid() throws Exception {
        SimGroup.Node old = found();
        long term = term(old);
        SimGroup.Node next = depose(old);

        old.member().raft().transferLeadership(old.member().id(), term);
        group.pass(2_000);

        assertThat(group.leader()).isSameAs(next);
    }

    @Test
    void aRoundOfItsDutyProposesNothing() throws Exception {
        List<Consumer<String>> rounds = new ArrayList<>();
        group.duties = made -> List.of(new Duty("put", made, PERIOD_NANOS) {
            @Override
            protected void round() {
                if (!leads()) return;
                rounds.add(await(key -> {
                    Put put = new Put(Bytes.utf8(key), Bytes.utf8("v"), 0, false, false, false);
                    propose(Kind.PUT, put.encoded(), outcomes::add);
                }));
            }
        });
        SimGroup.Node old = found();
        group.pass(5_000);
        assertThat(rounds)
                .as("only the leader begins a round, and one at a time")
                .hasSize(1);
        SimGroup.Node next = depose(old);
        group.until("a round of the next leader", () -> rounds.size() == 2);

        rounds.getFirst().accept("old");
        rounds.getLast().accept("next");
        group.until("both outcomes", () -> outcomes.size() == 2);

        assertThat(outcomes).contains(new Outcome.Refused(Refusal.PROPOSAL_DROPPED));
        assertThat(next.value("old")).isNull();
        assertThat(next.value("next")).isEqualTo("v");
    }
}
