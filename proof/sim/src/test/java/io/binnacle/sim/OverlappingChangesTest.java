package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.base.Seed;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of members that overlap get the answers that they would get one after the other. */
class OverlappingChangesTest {

    private final Script script = Script.strict(Seed.value());
    private final List<Script.Pending<?>> calls = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void ofThreeAdditionsToThreeMembersTheLastIsRefusedAtOnce(boolean throughLeader) throws Exception {
        found(3);
        Host leader = script.leader();
        for (int at = 0; at < 3; at++)
            add(throughLeader ? leader : script.others(leader).get(at % 2), 4 + at);

        assertThat(failuresWithin(SECOND)).containsExactly(Refusal.NOT_ENOUGH_STARTED.text());
        assertThat(script.member(leader).membership().voters()).isEqualTo(5);
        script.put(leader, "k", "v");
    }

    @Test
    void removalsOfLivingMembersStopBeforeTheDeadAreHalf() throws Exception {
        found(5);
        Host leader = script.leader();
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
        found(2);
        Host leader = script.leader();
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
        found(1);
        Host sole = script.leader();
        script.core.stall(sole, "apply", 100 * MILLI);
        script.core.proposeChange(sole, ConfChangeType.ADD_LEARNER_NODE, 2, CoreCalls.learner(2, 2));
        calls.add(script.api.sendUpdate(sole, script.member(sole).id(), "nowhere"));

        assertThat(failuresWithin(SECOND)).containsExactly(Refusal.MEMBER_BAD_URLS.text());
    }

    @Test
    void theLastVoterStaysEvenIfItsRemovalIsInTheLog() throws Exception {
        found(1);
        Host sole = script.leader();

        script.core.appendOwnRemoval(sole);
        script.run(5 * SECOND);

        script.put(sole, "k", "v");
    }

    @Test
    void aForwardedChangeIsNotMadeAfterItsSenderHasGivenUp() throws Exception {
        found(3);
        Host leader = script.leader();
        script.core.stall(leader, "apply", 20 * SECOND);
        script.core.update(leader, 30 * SECOND, _ -> {});
        script.run(SECOND);

        CoreCalls.Write late = script.core.proposeChange(
                script.follower(), ConfChangeType.ADD_LEARNER_NODE, 4, CoreCalls.learner(4, 4));
        script.run(25 * SECOND);

        assertThat(late.outcome).isInstanceOf(Outcome.Refused.class);
        assertThat(script.member(leader).membership().members()).hasSize(3);
    }

    @Test
    void aLeaderThatHasJustConnectedTakesWhatAFollowerHasAllowed() throws Exception {
        found(5);
        Host leader = script.leader();
        Host asked = script.others(leader).getFirst();
        for (Host each : script.others(leader, asked)) {
            script.net.cut(leader, each, false); // reconnects
            script.net.cut(each, leader, false);
        }
        add(asked, 6);

        assertThat(failuresWithin(SECOND)).isEmpty();
    }

    /** Starts members that have been connected for long enough, on a network where each change takes a while. */
    private void found(int members) throws IOException {
        script.net.overrides.latencyNanos = 10 * MILLI;
        script.found(members);
        script.run(6 * SECOND);
    }

    private void add(Host through, int number) {
        var request = MemberAddRequest.newBuilder().addPeerURLs(Setups.peerUrl(number));
        calls.add(script.send(through, "Cluster/MemberAdd", request.build(), MemberAddResponse.parser(), 30 * SECOND));
    }

    /** The messages of the calls that have failed. All must be answered in this time. */
    private List<String> failuresWithin(long nanos) {
        script.run(nanos);
        List<String> failures = new ArrayList<>();
        for (Script.Pending<?> call : calls) {
            if (call.get() instanceof Rpc.Failed<?> failed)
                failures.add(failed.status().message());
        }
        return failures;
    }
}
