package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A membership change gets a response whatever its outcome, and blocks nothing else. Changes that overlap get
 * the responses that they would get one after the other.
 */
class MemberChangesTest {

    private static final long REQUEST_NANOS = 7 * SECOND;
    /** How long a caller without a deadline waits. */
    private static final long HOUR_NANOS = 3600 * SECOND;

    private final Script script = Script.strict(Seed.value());
    private final List<Outcome> outcomes = new ArrayList<>();
    private final List<Script.Pending<?>> calls = new ArrayList<>();

    @Test
    void allOfManyAtATimeAreMadeWhicheverMemberIsAsked() throws Exception {
        script.found(3);

        for (Host host : script.running()) {
            for (int at = 0; at < 8; at++) update(host, HOUR_NANOS);
        }
        script.until("all are answered", () -> outcomes.size() == 24);

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isInstanceOf(Outcome.Done.class));
    }

    @Test
    void whatIsLostWithItsLeaderIsGivenUpWhenAnyRequestWouldBe() throws Exception {
        Host old = leaderThatIsCutOff();
        long beganNanos = script.world.now();

        update(old, HOUR_NANOS);
        script.until("another leader", () -> script.leading() != old);
        script.net.heal();
        script.until("it is answered", () -> !outcomes.isEmpty());

        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isInstanceOf(Outcome.Refused.class));
        assertThat(script.world.now() - beganNanos).isBetween(REQUEST_NANOS, REQUEST_NANOS + SECOND);
    }

    @Test
    void writesThatAreLostAfterChangesAreRefusedInTime() throws Exception {
        Host old = leaderThatIsCutOff();

        for (int at = 0; at < 3; at++) update(old, HOUR_NANOS);
        script.run(100 * MILLI);
        CoreCalls.Write put = script.core.put(old, "a", "1");
        long beganNanos = script.world.now();
        script.until("the write is refused", put::done);

        assertThat(put.succeeded()).isFalse();
        assertThat(script.world.now() - beganNanos).isLessThan(REQUEST_NANOS + SECOND);
    }

    @Test
    void withoutALeaderOneWaitsAsLongAsItsCaller() throws Exception {
        Host survivor = loneSurvivor();

        update(survivor, 3 * REQUEST_NANOS);
        script.run(2 * REQUEST_NANOS);
        assertThat(outcomes).isEmpty();
        script.run(REQUEST_NANOS + 200 * MILLI);
        assertThat(outcomes).containsExactly(new Outcome.Refused(Refusal.DEADLINE_EXCEEDED));

        update(survivor, HOUR_NANOS);
        script.startAll();
        script.until("it is made", () -> outcomes.size() == 2);
        assertThat(outcomes.getLast()).isInstanceOf(Outcome.Done.class);
    }

    @Test
    void whatItsCallerHasGivenUpIsNotMadeWhenALeaderComes() throws Exception {
        Host survivor = loneSurvivor();
        var members = script.members(survivor);
        Member other = members.get(members.getFirst().id() == script.id(survivor) ? 1 : 0);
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

        LocalMember member = script.member(survivor);
        long deadline = member.clock().nanoTime() + HOUR_NANOS;
        member.raft()
                .proposeConfChange(ConfChangeType.REMOVE_NODE, other.id(), null, Leadership.ANY_TERM, deadline, caller);
        script.run(SECOND);
        assertThat(outcomes).isEmpty();
        left[0] = true;
        script.startAll();
        script.leader();
        script.core.settle();

        assertThat(outcomes).containsExactly(new Outcome.Refused(Refusal.CANCELED));
        assertThat(script.members(survivor)).hasSize(3);
    }

    private Host loneSurvivor() throws Exception {
        Host survivor = script.found(3);
        for (Host host : script.others(survivor)) host.kill(false);
        script.until("it sees no leader", () -> script.leadership(survivor).leader() == 0);
        return survivor;
    }

    private Host leaderThatIsCutOff() throws Exception {
        Host leader = script.found(3);
        script.core.settle();
        script.isolate(leader, true);
        return leader;
    }

    private void update(Host host, long patienceNanos) {
        script.core.update(host, patienceNanos, outcomes::add);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofThreeAdditionsToThreeMembersTheLastIsRefusedAtOnce(boolean throughLeader) throws Exception {
        Host leader = found(3);
        for (int at = 0; at < 3; at++)
            add(throughLeader ? leader : script.others(leader).get(at % 2), 4 + at);

        assertThat(failuresWithin(SECOND)).containsExactly(Refusal.NOT_ENOUGH_STARTED.text());
        assertThat(script.member(leader).membership().voters()).isEqualTo(5);
        script.put(leader, "k", "v");
    }

    @Test
    void removalsOfLivingMembersStopBeforeTheDeadAreHalf() throws Exception {
        Host leader = found(5);
        List<Host> others = script.others(leader);
        others.getLast().kill(false);
        script.run(6 * SECOND);
        for (Host each : others.subList(0, 3)) calls.add(script.api.sendRemove(leader, each));

        assertThat(failuresWithin(SECOND)).containsExactly(Refusal.UNHEALTHY.text());
        script.run(5 * SECOND);
        script.put(leader, "k", "v");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofTwoMembersThatAreRemovedAtOnceOneStaysAndServes(boolean eachRemovesItself) throws Exception {
        Host leader = found(2);
        Host other = script.follower();
        calls.add(script.api.sendRemove(eachRemovesItself ? other : leader, other));
        calls.add(script.api.sendRemove(leader, leader));

        assertThat(failuresWithin(8 * SECOND)).isNotEmpty();
        script.run(5 * SECOND);
        assertThat(script.running()).hasSize(1);
        script.put(script.running().getFirst(), "k", "v");
    }

    @Test
    void aSoleMemberTakesNoUselessAddressOnceAnotherHasBeenAdded() throws Exception {
        Host sole = found(1);
        script.core.stall(sole, "apply", 100 * MILLI);
        script.core.proposeChange(sole, ConfChangeType.ADD_LEARNER_NODE, 2, CoreCalls.learner(2, 2));
        calls.add(script.api.sendUpdate(sole, script.id(sole), "nowhere"));

        assertThat(failuresWithin(SECOND)).containsExactly(Refusal.MEMBER_BAD_URLS.text());
    }

    @Test
    void theLastVoterStaysEvenIfItsRemovalIsInTheLog() throws Exception {
        Host sole = found(1);

        script.core.appendOwnRemoval(sole);
        script.run(5 * SECOND);

        script.put(sole, "k", "v");
    }

    @Test
    void aForwardedChangeIsNotMadeAfterItsSenderHasGivenUp() throws Exception {
        Host leader = found(3);
        script.core.stall(leader, "apply", 20 * SECOND);
        script.core.update(leader, 30 * SECOND, _ -> {});
        script.run(SECOND);

        CoreCalls.Write late = script.core.proposeChange(
                script.follower(), ConfChangeType.ADD_LEARNER_NODE, 4, CoreCalls.learner(4, 4));
        script.run(25 * SECOND);

        assertThat(late.outcome).isInstanceOf(Outcome.Refused.class);
        assertThat(script.members(leader)).hasSize(3);
    }

    @Test
    void aLeaderThatHasJustConnectedTakesWhatAFollowerHasAllowed() throws Exception {
        Host leader = found(5);
        Host asked = script.others(leader).getFirst();
        script.net.separate(leader, script.others(leader, asked), false); // reconnects
        add(asked, 6);

        assertThat(failuresWithin(SECOND)).isEmpty();
    }

    /** Starts members that have been connected for long enough, on a network where each change takes a while. */
    private Host found(int members) {
        script.net.overrides.latencyNanos = 10 * MILLI;
        script.found(members);
        script.run(6 * SECOND);
        return script.leader();
    }

    private void add(Host through, int number) {

        calls.add(script.send(through, Rpc.memberAdd(), ApiCalls.addition(number, false), 30 * SECOND));
    }

    /** The messages of the calls that have failed. All must be answered in this time. */
    private List<String> failuresWithin(long nanos) {
        script.run(nanos);
        List<String> failures = new ArrayList<>();
        for (Script.Pending<?> call : calls) {
            if (call.get() instanceof Answer.Failed<?> failed)
                failures.add(failed.status().message());
        }
        return failures;
    }
}
