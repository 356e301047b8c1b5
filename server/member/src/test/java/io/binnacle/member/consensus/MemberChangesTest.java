package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.apply.Completion;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.raft.confchange.ConfChangeType;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A membership change gets a response whatever its outcome, and blocks nothing else. */
class MemberChangesTest {

    private static final long REQUEST_NANOS = TimeUnit.SECONDS.toNanos(7);
    /** How long a caller without a deadline waits. */
    private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

    private final SimGroup group = new SimGroup(Seed.value());
    private final List<Outcome> outcomes = new ArrayList<>();

    @Test
    void allOfManyAtATimeAreMadeWhicheverMemberIsAsked() throws Exception {
        group.found("m1", "m2", "m3");
        group.awaitLeader();

        for (SimGroup.Node node : group.running()) {
            for (int at = 0; at < 8; at++) update(node, HOUR_NANOS);
        }
        group.until("all are answered", () -> outcomes.size() == 24);

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isInstanceOf(Outcome.Done.class));
    }

    @Test
    void whatIsLostWithItsLeaderIsGivenUpWhenAnyRequestWouldBe() throws Exception {
        SimGroup.Node old = leaderThatIsCutOff();
        long beganNanos = group.time.nanos();

        update(old, HOUR_NANOS);
        group.until("another leader", () -> group.leader() != old);
        group.network.heal();
        group.until("it is answered", () -> !outcomes.isEmpty());

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isInstanceOf(Outcome.Refused.class));
        assertThat(group.time.nanos() - beganNanos)
                .isBetween(REQUEST_NANOS, REQUEST_NANOS + TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    void writesThatAreLostAfterChangesAreRefusedInTime() throws Exception {
        SimGroup.Node old = leaderThatIsCutOff();

        for (int at = 0; at < 3; at++) update(old, HOUR_NANOS);
        group.pass(100);
        SimGroup.Put put = old.put("a", "1");
        long beganNanos = group.time.nanos();
        group.until("the write is refused", put::done);

        assertThat(put.succeeded()).isFalse();
        assertThat(group.time.nanos() - beganNanos).isLessThan(REQUEST_NANOS + TimeUnit.SECONDS.toNanos(1));
    }

    @Test
    void withoutALeaderOneWaitsAsLongAsItsCaller() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node survivor = group.awaitLeader();
        for (SimGroup.Node node : group.running()) {
            if (node != survivor) node.crash(false);
        }
        group.until(
                "it sees no leader", () -> survivor.member().raft().leadership().leader() == 0);

        update(survivor, 3 * REQUEST_NANOS);
        group.pass(TimeUnit.NANOSECONDS.toMillis(2 * REQUEST_NANOS));
        assertThat(outcomes).isEmpty();
        group.pass(TimeUnit.NANOSECONDS.toMillis(REQUEST_NANOS) + 200);
        assertThat(outcomes).containsExactly(new Outcome.Refused(Refusal.DEADLINE_EXCEEDED));

        update(survivor, HOUR_NANOS);
        for (SimGroup.Node node : group.nodes.values()) {
            if (node.member == null) node.start();
        }
        group.until("it is made", () -> outcomes.size() == 2);
        assertThat(outcomes.getLast()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void whatItsCallerHasGivenUpIsNotMadeWhenALeaderComes() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node survivor = group.awaitLeader();
        Member other = group.describe(group.running().stream()
                .filter(node -> node != survivor)
                .findFirst()
                .orElseThrow());
        for (SimGroup.Node node : group.running()) {
            if (node != survivor) node.crash(false);
        }
        group.until(
                "it sees no leader", () -> survivor.member().raft().leadership().leader() == 0);
        boolean[] left = new boolean[1];
        Completion caller = new Completion() {
            @Override
            public void complete(Outcome outcome) {
                outcomes.add(outcome);
            }

            @Override
            public boolean wanted() {
                return !left[0];
            }
        };

        survivor.member()
                .raft()
                .proposeConfChange(
                        ConfChangeType.REMOVE_NODE,
                        other.id(),
                        null,
                        Leadership.ANY_TERM,
                        survivor.member().clock().nanoTime() + HOUR_NANOS,
                        caller);
        group.pass(1000);
        assertThat(outcomes).isEmpty();
        left[0] = true;
        for (SimGroup.Node node : group.nodes.values()) {
            if (node.member == null) node.start();
        }
        group.awaitLeader();
        group.settle();

        assertThat(outcomes).containsExactly(new Outcome.Refused(Refusal.CANCELED));
        assertThat(survivor.member().membership().members()).hasSize(3);
    }

    private SimGroup.Node leaderThatIsCutOff() throws Exception {
        group.found("m1", "m2", "m3");
        SimGroup.Node leader = group.awaitLeader();
        group.settle();
        long id = leader.member().id();
        group.network.cut((from, to) -> from == id || to == id);
        return leader;
    }

    /** Updates the member with its existing peer URL. */
    private void update(SimGroup.Node node, long patienceNanos) {
        Member self = group.describe(node);
        node.member()
                .raft()
                .proposeConfChange(
                        ConfChangeType.UPDATE_NODE,
                        self.id(),
                        new Member(self.id(), self.peerUrls(), false, "", List.of()).toJson(),
                        Leadership.ANY_TERM,
                        node.member().clock().nanoTime() + patienceNanos,
                        outcomes::add);
    }
}
