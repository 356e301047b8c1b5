package io.binnacle.sim;

import static io.binnacle.sim.AutopilotCluster.PATIENCE_NANOS;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.autopilot.membership.MembershipRoute;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.MessageType;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Successors, learners and new addresses in mode {@code full}. */
class TurnoverTest {

    private static final String ELSEWHERE = "http://10.0.9.3:2380";

    private final AutopilotCluster cluster = new AutopilotCluster(3);
    private final Script script = cluster.script;
    private final Host a = script.host(1);
    private final Host c = script.host(3);
    private final long old = script.id(c);
    private final Metadata headers = PeerGuard.headers(script.member(a).clusterId());

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aSuccessorReplacesASilentMemberAfterThePatienceAndNeverBesideIt(boolean existing) {
        c.kill(false);
        long diedNanos = script.world.now();

        Host successor = succeed(existing);

        script.until("the old member is removed", () -> {
            assertThat(cluster.members()).hasSizeLessThanOrEqualTo(3);
            return !cluster.ids().contains(old);
        });
        assertThat(script.world.now() - diedNanos).as("the silence").isGreaterThanOrEqualTo(PATIENCE_NANOS);
        cluster.awaitInPlaceOf(successor, old);
        assertThat(script.world.now() - diedNanos).isLessThan(PATIENCE_NANOS + 10 * SECOND);
        script.start(c);
        assertThat(script.end(c)).contains("Removed");
    }

    @Test
    void aCloneThatOnlyClaimsTheAddressOfASilentMemberDoesNotReplaceIt() {
        var flags = Script.naming(script.hosts);
        Host clone = cluster.newHost();
        clone.hasItsAddress = false;
        script.names.put(clone, "m3");
        script.addresses.put(clone, Setups.peerUrl(3));
        c.kill(false);

        script.start(clone, flags, false);

        cluster.assertNothingChanges();
        assertThat(clone.isUp()).isTrue();
    }

    @Test
    void aMemberThatIsHeardNowAndThenIsNotReplaced() {
        succeed(true);

        for (int round = 0; round < 3; round++) {
            script.isolate(c, true);
            script.run(PATIENCE_NANOS - 2 * SECOND);
            script.isolate(c, false);
            script.run(SECOND);
        }

        assertThat(cluster.ids()).as("the members").contains(old);
    }

    @Test
    void aMemberThatReturnsWhileItsRemovalIsQueuedStays() {
        Host leader = script.leader();
        script.isolate(c, true);
        succeed(true);
        script.isolate(c, true);
        script.run(PATIENCE_NANOS - 2 * SECOND);
        script.net.overrides.drops = message -> message.type() == MessageType.APP;
        script.core.update(leader, 30 * SECOND, _ -> {}); // keeps the next change in the queue
        script.until("the removal is decided", () -> script.core.actions(leader).contains("remove-member"));

        script.isolate(c, false);
        script.run(SECOND);
        script.net.overrides.drops = _ -> false;
        script.run(5 * SECOND);

        assertThat(cluster.ids()).as("the members").contains(old);
    }

    @Test
    void aMemberIsNotRemovedWhileItsSuccessorCouldNotBeAdded() {
        long learner = cluster.addLearner(cluster.newHost());
        c.kill(false);
        Host successor = succeed(true);

        cluster.assertNothingChanges();

        script.api.removeMember(script.leader(), learner);
        cluster.awaitInPlaceOf(successor, old);
    }

    @Test
    void aSuccessorThatDiesAtOnceLeavesAPlaceForTheNext() {
        c.kill(false);
        Host first = succeed(true);
        script.until("the old member is removed", () -> !cluster.ids().contains(old));
        first.kill(true);
        script.run(SECOND);
        assertThat(cluster.members()).extracting(Member::name).contains("m3");

        cluster.awaitInPlaceOf(succeed(true), old);
        assertThat(cluster.members()).hasSize(3);
    }

    @Test
    void aForeignLearnerIsLeftToItsOperatorForThePatience() {
        Host learner = startLearner();

        script.run(PATIENCE_NANOS - 2 * SECOND);

        assertThat(learner.votes()).as("promoted early").isFalse();
        script.run(5 * SECOND);
        assertThat(learner.votes()).isTrue();
    }

    @Test
    void aLearnerThatHasNineTenthsOfTheLogButTrailsIsNotPromoted() {
        Host learner = startLearner();
        DiskFaults.delay(learner, "/", SECOND / 2);

        for (long end = script.world.now() + 2 * PATIENCE_NANOS; script.world.now() < end; script.run(SECOND / 10)) {
            script.put(a, "other", "v");
        }

        assertThat(learner.votes()).as("promoted early").isFalse();
        learner.disk().faults(each -> null);
        script.until("it votes", learner::votes);
    }

    @Test
    void aLearnerThatCaughtUpAndDiedIsNotPromoted() {
        Host learner = startLearner();
        script.run(5 * SECOND);
        learner.kill(false);

        cluster.assertNothingChanges();
    }

    @Test
    void aMemberThatReturnsAtANewAddressIsListedThereEvenIfItCannotCatchUpBefore() {
        c.kill(false);
        script.net.cut(a, c, true);
        script.addresses.put(c, ELSEWHERE);

        script.start(c);

        script.until("it is listed there", () -> listed().equals(List.of(ELSEWHERE)));
        assertThat(script.isReady(c)).isFalse();
        script.net.heal();
        script.converged();
        cluster.assertNothingChanges();
    }

    @Test
    void anAddressIsKeptWhileTheMemberAnswersThereAndNotChangedToOneWhereItDoesNot() {
        String request = """
            {"petition":"move","member":"%x","from":["%s"],"peerURLs":["%s"],"insists":true}\
            """.formatted(old, Setups.peerUrl(3), ELSEWHERE);

        assertThat(post(headers, request)).contains("its old address still answers");
        c.kill(false);
        assertThat(post(headers, request)).contains("does not answer at its new address");
    }

    @Test
    void anOperatorsUpdateBeforeARestartIsNotUndone() {
        ApiCalls.response(script.api.await(script.api.sendUpdate(a, old, ELSEWHERE)));

        cluster.assertNothingChanges();
    }

    @Test
    void aRequestNeedsTheClustersIdAndAGoodAddress() {
        String bad = "{\"petition\":\"move\",\"peerURLs\":[\"nowhere\"]}";

        assertThat(post(Metadata.EMPTY, bad)).startsWith("412");
        assertThat(post(headers, bad)).startsWith("400 invalid request: invalid peerURLs");
        assertThat(post(headers, "{")).startsWith("400");
        assertThat(post(headers, " ".repeat(1 << 20))).startsWith("413");
    }

    @Test
    void withAuthenticationOnAMemberWithoutACertificateGetsNoPlace() {
        script.core.enableAuth();
        script.net.overrides.certified = false;
        cluster.wipe(c);

        script.start(c);

        assertThat(script.end(c)).contains("--peer-client-cert-auth");
        assertThat(cluster.ids()).contains(old);
        script.net.overrides.certified = true;
        script.start(c);
        script.until("it votes", c::votes);
    }

    private Host succeed(boolean existing) {
        Host successor = cluster.newHost();
        script.names.put(successor, "m3");
        Map<String, List<String>> flags = Script.naming(List.of(a, script.host(2)));
        flags.put("m3", List.of(Setups.peerUrl(successor.number())));
        script.start(successor, flags, existing);
        return successor;
    }

    private Host startLearner() {
        Host learner = cluster.newHost();
        cluster.addLearner(learner);
        script.start(learner, Script.naming(script.hosts), true);
        script.awaitReady();
        return learner;
    }

    private List<String> listed() {
        return Check.present(script.member(script.leader()).membership().member(old))
                .peerUrls();
    }

    /** Posts a request to the leader, and returns the status and the body of its response. */
    private String post(Metadata sent, String body) {
        List<PeerAnswer> answers = new ArrayList<>();
        PeerCalls calls = script.net.calls(c, () -> false);
        List<String> urls = List.of(Setups.peerUrl(1));
        calls.call(urls, "POST", MembershipRoute.PATH, sent, Bytes.utf8(body), 9 * SECOND, answers::add);
        script.until("there is an answer", () -> !answers.isEmpty());
        PeerAnswer.Answered answer = (PeerAnswer.Answered) answers.getFirst();
        return answer.status() + " " + answer.body().toUtf8();
    }
}
