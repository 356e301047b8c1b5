package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.binnacle.base.Seed;
import io.binnacle.io.Disk;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.slowrequests.CapturedLog;
import io.binnacle.raft.confchange.ConfChangeType;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Operators' mishaps on a cluster that grew as kubeadm grows one: a founded it, and b and c joined. */
class AmnesiaTest {

    private final Script script = new Script(Seed.value(), 1, 10_000);
    private final Host a = script.hosts.getFirst();
    private final Host b = script.grow(false);
    private final Host c = script.grow(false);

    AmnesiaTest() {
        script.put(a, "k", "old");
        script.run(5 * SECOND);
    }

    /** Host a derives its old member and cluster ids again, while host b derives those of a new cluster. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWipedMemberWhoseFlagsNameOnlyItselfStopsBeforeItLeadsAndStaysDown(int number) {
        Host wiped = script.hosts.get(number);
        script.lead(wiped);
        String id = Member.hex(script.id(wiped));
        wipeAndStartAlone(wiped);
        var member = script.member(wiped);

        assertThat(script.end(wiped)).contains("calls it as a peer", "binnacle member replace " + id);
        assertThat(member.raft().leaderChanges()).isZero();
        assertThat(value(c)).isEqualTo("old");
        script.isolate(wiped, true);
        startAlone(wiped);
        assertThat(script.deaths.get(wiped))
                .isInstanceOf(StartError.class)
                .hasMessageEndingWith("run: binnacle set-aside guard.json --data-dir=/d/data");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWipedFounderThatNobodyCouldWarnStopsWhenAPeerCallsEvenAfterARestart(int number) {
        Host wiped = script.hosts.get(number);
        script.damaged.add(wiped);
        script.isolate(wiped, true);
        wipeAndStartAlone(wiped);
        script.put(wiped, "k", "alone");
        wiped.kill(true);
        startAlone(wiped);
        assertThat(value(wiped)).isEqualTo("alone");

        script.isolate(wiped, false);

        assertThat(script.end(wiped)).contains("What it has accepted alone is not in that cluster");
        assertThat(value(c)).isEqualTo("old");
    }

    @Test
    void aWipedFounderThatCrashesBeforeItsFirstCommitListensAgain() {
        script.isolate(a, true);
        wipeAndStartAlone(a);
        script.run(SECOND / 50);
        a.kill(false);
        script.isolate(a, false);
        script.net.overrides.response = // so that only listening can warn it
                (_, path) -> path.endsWith("/progress") ? new PeerAnswer.Failed("connection refused") : null;

        startAlone(a);
        var member = script.member(a);

        assertThat(script.end(a)).contains("calls it as a peer");
        assertThat(member.raft().leaderChanges()).isZero();
    }

    @Test
    void aLoneMemberDoesNotWaitForEverForStrangersThatItCannotAsk() {
        script.net.cut(b, a, true);
        script.net.cut(b, c, true);
        wipeAndFoundAs("stranger");
        script.run(6 * SECOND);
        assertThat(script.isReady(b)).isTrue();
    }

    @Test
    void aCallerThatCannotBeAskedDoesNotHideOneThatCan() {
        script.net.cut(b, a, true);
        script.net.cut(c, b, true);
        wipeAndStartAlone(b);
        var member = script.member(b);
        script.run(SECOND / 2);

        script.net.cut(c, b, false);

        assertThat(script.end(b)).contains("calls it as a peer");
        assertThat(member.raft().leaderChanges()).isZero();
    }

    @Test
    void aCallerThatRefusesQuestionsDoesNotHideOneThatAnswersSlowly() {
        script.net.overrides.response = (urls, path) ->
                urls.contains(Setups.peerUrl(c.number())) ? new PeerAnswer.Failed("connection refused") : null;
        wipeAndStartAlone(b);
        var member = script.member(b);
        script.run(1); // both peers have dialled

        a.pause(4 * SECOND);

        assertThat(script.end(b)).contains("calls it as a peer");
        assertThat(member.raft().leaderChanges()).isZero();
    }

    @Test
    void aWipedFounderWaitsForACallerOfItsOwnClusterThatItCannotAsk() {
        script.net.cut(a, b, true);
        script.net.cut(a, c, true);
        wipeAndStartAlone(a);
        script.run(30 * SECOND);
        assertThat(script.member(a).health().waitsFor()).contains("calls it as a peer", "however long");
    }

    @Test
    void aWipedVoterMayNotJoinUnderItsIdAndWritesNothing() throws IOException {
        leaveNewestWithAAndB();
        script.wipe(b);

        script.start(b, Script.naming(script.hosts), true);

        assertThat(script.end(b))
                .contains("has already been bootstrapped", "binnacle member replace")
                .doesNotContain("set-aside");
        assertThat(b.disk().exists(Host.DATA)).isFalse();
        assertNothingLost();
    }

    @Test
    void aWipedFounderOfThreeThatFoundNoPeerAtItsStartStopsWhenOneComesUp() {
        Script three = new Script(Seed.value(), 3, 10_000);
        three.run(SECOND);
        three.hosts.forEach(host -> host.kill(false));
        Host wiped = three.hosts.getFirst();
        wiped.replaceDisk();
        three.start(wiped);
        three.run(3 * SECOND);
        three.restart(wiped, false);

        three.start(three.hosts.getLast());

        assertThat(three.end(wiped)).contains("must not use its id again");
        assertThat(three.member(three.hosts.getLast()).raft().leaderChanges()).isZero();
    }

    @Test
    void aDiskThatWasRolledBackIsFoundOutByAPeerThatLagsAndHasRestarted() {
        SimDisk image = b.image();
        script.put(a, "other", "v");
        script.run(5 * SECOND);
        leaveNewestWithAAndB();
        script.restart(c, true);
        b.replaceDisk(image);

        script.start(b);

        script.run(50 * SECOND);
        assertThat(script.member(b).health().waitsFor()).contains("rolled back");
        assertNothingLost();
        assertThat(value(b)).isEqualTo("new");
    }

    @Test
    void besideAMemberThatHasRunAllAlongARolledBackOneWaitsUntilItsFileIsMadeByHand() throws IOException {
        SimDisk image = b.image();
        script.put(a, "k", "new");
        script.run(5 * SECOND);
        a.kill(false);
        b.kill(false);
        b.replaceDisk(image);
        script.start(b);
        script.run(90 * SECOND);
        assertThat(script.leadership(c).leader()).isZero();

        b.disk()
                .open(Host.GUARD.resolveSibling("stop-waiting"), Disk.Open.CREATE_NEW)
                .close();

        assertThat(value(b)).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(strings = {"012", "021", "102", "120", "201", "210"})
    void whenAllDisksGoBackTheNewestLeadsInWhateverOrderTheyStart(String order) {
        rollAllBack();

        for (int at = 0; at < order.length(); at++) {
            script.run(5 * SECOND);
            script.start(script.hosts.get(order.charAt(at) - '0'));
        }

        script.run(10 * SECOND);
        assertThat(script.hosts).allMatch(host -> script.isReady(host));
        assertThat(value(a)).isEqualTo("on disk 3");
        script.converged();
    }

    @Test
    void whenAllDisksGoBackAMajorityGivesUpWaitingForTheRest() {
        rollAllBack();
        script.start(c);
        script.start(a);
        script.run(50 * SECOND);
        assertThat(script.isReady(a)).isFalse();

        assertThat(value(a)).isEqualTo("on disk 3");
        script.start(b);
        script.converged();
    }

    @Test
    void rolledBackMembersDoNotElectEachOtherWhileTheNewestIsAway() {
        rollAllBack();
        script.hosts.forEach(script::start);
        script.run(SECOND / 20); // they have asked each other, and nobody has campaigned yet
        c.kill(false);

        script.run(30 * SECOND);

        assertThat(script.leadership(a).leader())
                .as("a leader without the newest log")
                .isZero();
        script.start(c);
        assertThat(value(a)).isEqualTo("on disk 3");
    }

    /** Leaves the hosts down, on images that were taken one after the other. */
    private void rollAllBack() {
        List<SimDisk> images = new ArrayList<>();
        for (Host host : script.hosts) {
            script.put(a, "k", "on disk " + host.number());
            script.run(5 * SECOND);
            images.add(host.image());
        }
        for (Host host : script.hosts) {
            host.kill(false);
            host.replaceDisk(images.removeFirst());
        }
    }

    @ParameterizedTest
    @CsvSource({"m2, another, false", "stranger, sim, false", "stranger, sim, true"})
    void aNewClusterWithItsOwnNameOrTokenServesAtAnAddressThatOthersStillDial(
            String name, String token, boolean dialledLate) {
        script.token = token;
        script.isolate(b, dialledLate);

        wipeAndFoundAs(name);

        script.put(b, "k", "own");
        script.isolate(b, false);
        script.run(10 * SECOND);
        assertThat(value(b)).isEqualTo("own");
    }

    @Test
    void theOldTokenIsRecognisedAfterTheFounderWasReplacedAtItsAddress() {
        removeFounder();
        script.wipe(a);
        script.api.addMember(c, a.number(), false);
        script.start(a, Script.naming(script.hosts), true);
        script.converged();
        wipeAndStartAlone(b);

        assertThat(script.end(b)).contains("calls it as a peer");
    }

    @Test
    void withoutTheFoundersAddressTheOldTokenLooksNewAndTheMemberWarnsOnce() {
        removeFounder();
        String id = Member.hex(script.id(b));
        script.damaged.add(b);
        script.wipe(b);

        try (var lines = new CapturedLog("io.binnacle.member.safety.guard.FormerPeers", Level.WARN)) {
            startAlone(b);
            script.put(b, "k", "own");
            script.run(10 * SECOND);

            assertThat(lines.list).hasSize(1);
            assertThat(lines.list.getFirst().getKeyValuePairs().toString()).contains("binnacle member replace " + id);
        }
    }

    private void removeFounder() {
        script.lead(c);
        script.api.removeMember(c, script.id(a));
        script.end(a);
    }

    /** One of the others counts on its vote, and the other takes itself for a learner. */
    @Test
    void aCopyThatAloneKnowsOfAPromotionsCommitTakesPartOnceAllHaveLongAnswered() {
        Script two = new Script(Seed.value(), 2, 10_000);
        Host learner = two.grow(true);
        Host leader = two.leader();
        two.put(leader, "k", "old");
        two.run(SECOND);
        long committed = two.member(leader).raft().committed();
        two.net.overrides.drops = message -> message.commit() > committed;
        long id = two.id(learner);
        var promotion = two.core.proposeChange(leader, ConfChangeType.ADD_NODE, id, Member.promotion(id));
        two.until("the leader has applied it", promotion::succeeded);
        two.run(SECOND / 2);
        leader.kill(false);
        leader.disk().renewFiles();
        two.net.overrides.drops = _ -> false;

        two.start(leader);
        two.run(60 * SECOND);

        two.awaitReady(leader);
        assertThat(two.api.value(leader, "k")).isEqualTo("old");
        two.until("the learner votes", learner::votes);
    }

    @Test
    void anOldCopyThatNoPeerCanTellFromACurrentOneDoesNotVoteEvenAfterARestart() {
        SimDisk image = b.image();
        leaveNewestWithAAndB();
        image.renewFiles();
        b.replaceDisk(image);

        for (int start = 0; start < 2; start++) {
            script.restart(b, false);
            script.run(20 * SECOND);
            assertThat(script.leadership(c).leader()).isZero();
        }

        assertNothingLost();
    }

    @Test
    void aMemberMovedToANewDiskCatchesUpAndVotesAgain() {
        move(b);
        script.converged();
        script.run(SECOND);
        a.kill(false);
        script.restart(b, false);

        assertThat(value(b)).isEqualTo("old");
    }

    @Test
    void aMovedMemberWhoseThirdIsLostGoesOnOnceItsFileIsDeleted() throws IOException {
        a.kill(false);
        move(b);
        script.run(10 * SECOND);
        assertThat(script.isReady(b)).isFalse();

        b.kill(false);
        b.disk().delete(Host.GUARD);
        script.start(b);

        assertThat(value(b)).isEqualTo("old");
    }

    @Test
    void aMajorityThatWasMovedStartsWithoutTheRest() {
        script.hosts.forEach(host -> host.kill(false));
        move(b);
        move(c);

        assertThat(value(b)).isEqualTo("old");
    }

    @Test
    void aRemovedMemberRefusesToBeForcedBeforeItWritesAnything() {
        long id = script.id(c);
        script.lead(a);
        script.api.removeMember(c, id);
        script.end(c);

        script.force(c);

        assertThat(script.deaths.get(c))
                .isInstanceOf(StartError.class)
                .hasMessageContaining("etcdutl snapshot restore");
    }

    /** Ends with a and b down, and c back but without the newest write. */
    private void leaveNewestWithAAndB() {
        script.lead(a);
        script.isolate(c, true);
        script.put(a, "k", "new");
        a.kill(false);
        b.kill(false);
        script.isolate(c, false);
    }

    private void assertNothingLost() {
        script.start(a);
        assertThat(value(c)).isEqualTo("new");
        assertThat(script.deaths).doesNotContainKeys(a, c);
    }

    /** Starts a new cluster of one at b's address. */
    private void wipeAndFoundAs(String name) {
        script.damaged.add(b);
        script.wipe(b);
        script.names.put(b, name);
        script.start(b, Map.of(name, List.of(Setups.peerUrl(b.number()))), false);
    }

    private void move(Host host) {
        host.kill(false);
        host.disk().renewFiles();
        script.start(host);
    }

    private void wipeAndStartAlone(Host host) {
        script.wipe(host);
        startAlone(host);
    }

    private void startAlone(Host host) {
        script.start(host, Script.naming(List.of(host)), false);
    }

    private String value(Host host) {
        script.awaitReady(host);
        return script.api.value(host, "k");
    }
}
