package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a leader has decided never reaches its successor. What a client has asked for does. */
class DeposedLeaderTest {

    private final Script script = Script.strict(Seed.value());
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Host old;
    private final long term;

    DeposedLeaderTest() {
        old = script.found(3);
        script.core.settle();
        term = script.leadership(old).term();
    }

    private Host depose() {
        Host next = script.others(old).getFirst();
        long id = script.id(next);
        script.member(old).raft().transferLeadership(id);
        script.until("the next leader", () -> script.leadership(old).leader() == id);
        script.core.settle();
        return next;
    }

    private Outcome addLearner(long inTerm) {
        outcomes.clear();
        Bytes learner = CoreCalls.learner(9, 9);
        script.member(old)
                .raft()
                .proposeConfChange(ConfChangeType.ADD_LEARNER_NODE, 9, learner, inTerm, Long.MAX_VALUE, outcomes::add);
        script.until("an outcome", () -> !outcomes.isEmpty());
        return outcomes.getFirst();
    }

    @Test
    void aDeposedLeadersMembershipChangeIsRefusedButThatOfItsClientIsForwarded() throws Exception {
        Host next = depose();

        assertThat(addLearner(term)).isEqualTo(new Outcome.Refused(Refusal.NOT_LEADER));
        assertThat(script.members(next)).hasSize(3);

        assertThat(addLearner(Leadership.ANY_TERM)).isInstanceOf(Outcome.Done.class);
        assertThat(script.members(old)).hasSize(4);
    }

    @Test
    void aDeposedLeadersMembershipChangeIsRefusedEvenWhenItLeadsAgain() throws Exception {
        depose();
        script.lead(old);

        assertThat(addLearner(term)).isEqualTo(new Outcome.Refused(Refusal.NOT_LEADER));
        assertThat(addLearner(script.leadership(old).term())).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void aDeposedLeadersChoiceOfASuccessorIsVoid() throws Exception {
        Host next = depose();

        script.member(old).raft().transferLeadership(script.id(old), term);
        script.run(2 * SECOND);

        assertThat(script.leading()).isSameAs(next);
    }

    @Test
    void aRoundOfItsDutyProposesNothing() throws Exception {
        List<Consumer<String>> rounds = new ArrayList<>();
        for (Host host : script.hosts)
            drive(new Duty("put", script.member(host), SECOND) {
                @Override
                protected void round() {
                    if (!leads()) return;
                    rounds.add(await(key -> {
                        Put put = new Put(Bytes.utf8(key), Bytes.utf8("v"), 0, false, false, false);
                        propose(Kind.PUT, put.encoded(), outcomes::add);
                    }));
                }
            });
        script.run(5 * SECOND);
        assertThat(rounds)
                .as("only the leader begins a round, and one at a time")
                .hasSize(1);
        Host next = depose();
        script.until("a round of the next leader", () -> rounds.size() == 2);

        rounds.getFirst().accept("old");
        rounds.getLast().accept("next");
        script.until("both outcomes", () -> outcomes.size() == 2);

        assertThat(outcomes).contains(new Outcome.Refused(Refusal.PROPOSAL_DROPPED));
        assertThat(script.core.value(next, "old")).isNull();
        assertThat(script.core.value(next, "next")).isEqualTo("v");
    }

    /** Gives a duty that the member does not have a turn in every millisecond. */
    private void drive(Duty duty) {
        try {
            duty.doWork();
        } catch (IOException failed) {
            throw new UncheckedIOException(failed);
        }
        script.world.after(MILLI, () -> drive(duty));
    }
}
