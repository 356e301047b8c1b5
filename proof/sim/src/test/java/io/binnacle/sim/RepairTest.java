package io.binnacle.sim;

import static io.binnacle.sim.AutopilotCluster.OFF;
import static io.binnacle.sim.DamagedCluster.isFenced;
import static io.binnacle.sim.DamagedCluster.isReplaced;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.fault.DatabaseDamage;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with a damaged database repairs itself, and only if a majority shows what is right. */
@SuppressWarnings("NullAway.Init") // each test starts its own cluster
class RepairTest {

    private static final long NO_SNAPSHOTS = 10_000;
    private static final long MANY_ROUNDS = 20 * SECOND;

    private DamagedCluster cluster;
    private Script script;

    private Host leader;

    /** A follower, unless the test chooses the leader. */
    private Host victim;

    private void start(int members, long snapshotCount, Consumer<Host> more) {
        cluster = new DamagedCluster(1, members, snapshotCount, more);
        script = cluster.script;
        leader = script.leader();
        victim = members == 1 ? leader : script.follower();
    }

    private void start(int members, long snapshotCount) {
        start(members, snapshotCount, host -> {});
    }

    @Test
    void anOutvotedFollowerRepairsItselfInItsProcessWhileEveryWriteSucceeds() {
        start(3, 5);
        long id = script.id(victim);
        long term = script.leadership(victim).term();
        cluster.flipValues(victim, 0);
        assertThat(script.api.value(victim, "k0")).isNotEqualTo(DamagedCluster.VALUE);

        long deadline = script.world.now() + 10 * SECOND;
        while (!isReplaced(victim) || isFenced(victim)) {
            assertThat(script.api.tryPut(leader, "load", "")).isInstanceOf(Answer.Answered.class);
            assertThat(script.world.now()).as("the time of the repair").isLessThan(deadline);
            script.run(SECOND / 50);
        }

        cluster.awaitRepair(victim);
        assertThat(victim.lives()).isOne();
        assertThat(script.id(victim)).isEqualTo(id);
        assertThat(script.leadership(victim).term()).isEqualTo(term);
        assertThat(script.core.actions(victim)).containsExactly("unfence");
        cluster.assertUntouched(script.others(victim));
    }

    @Test
    void anOutvotedLeaderHandsOverKeepsVotingAndRemembersItsVerdict() throws Exception {
        start(3, NO_SNAPSHOTS);
        victim = leader;
        cluster.fence(victim);
        cluster.assertRefuses(victim);
        leader = script.leaderOtherThan(victim);
        cluster.assertUntouched(script.others(victim));

        Host third = script.others(victim, leader).getFirst();
        third.stop();
        script.restart(victim, true);
        script.compact(leader, script.put(leader, "other", "v")); // with the victim's vote
        script.run(MANY_ROUNDS);
        cluster.assertRefuses(victim);

        victim.disk().faults(operation -> null);
        script.start(third);
        cluster.awaitRepair(victim);
    }

    @Test
    void aFencedLeaderSendsNoSnapshot() throws Exception {
        start(3, 5);
        victim = leader;
        cluster.fence(victim);
        Host sound = script.leaderOtherThan(victim);
        Host behind = script.others(victim, sound).getFirst();
        behind.stop();
        script.puts(sound, "other", 30);
        sound.stop();

        script.start(behind);
        script.until("the victim leads", () -> script.leadership(victim).local());
        script.run(MANY_ROUNDS);

        assertThat(script.net.snapshots()).as("snapshots sent").isZero();

        script.start(sound);
        script.run(SECOND / 100);
        script.net.cut(victim, sound, false); // now the member that is behind has been connected longest
        script.until("the victim hands over to a member that needs none", () -> script.net.snapshots() > 0);
        assertThat(script.leader()).isSameAs(sound);
    }

    @Test
    void aBitIsFoundInAStoreThatIsCompactedAtItsLastRevision() {
        start(3, NO_SNAPSHOTS);
        script.compact(script.leader(), script.put(script.leader(), "other", "v"));
        script.run(SECOND);

        cluster.flipValues(victim, 0);

        cluster.awaitRepair(victim);
    }

    @ParameterizedTest(name = "ahead: {0}")
    @ValueSource(booleans = {false, true})
    void aMemberThatATransactionHasTakenToAnotherRevisionIsOutvoted(boolean ahead) {
        start(3, NO_SNAPSHOTS);
        cluster.flipValues(victim, 0);
        TxnRequest txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(Script.utf8("k0"))
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setResult(ahead ? Compare.CompareResult.NOT_EQUAL : Compare.CompareResult.EQUAL)
                        .setValue(Script.utf8(DamagedCluster.VALUE)))
                .addSuccess(ApiCalls.putOp("other", ""))
                .build();
        long revision = script.must(script.leader(), Rpc.txn(), txn).getHeader().getRevision();
        script.compact(script.leader(), revision);
        script.run(SECOND / 10);
        assertThat(script.published(victim).kv().revision()).isEqualTo(ahead ? revision + 1 : revision - 1);

        cluster.awaitRepair(victim);
        cluster.assertUntouched(script.others(victim));
    }

    @ParameterizedTest(name = "entries between snapshots: {0}")
    @ValueSource(longs = {5, NO_SNAPSHOTS})
    void aMemberThatCannotLoadItsDatabaseVotesUntilAMajorityGivesItAnother(long snapshotCount) throws Exception {
        start(3, snapshotCount);
        victim = leader;
        Host sound = script.others(victim).getFirst();
        Host third = script.others(victim).getLast();
        third.stop();
        victim.stop();
        cluster.breakPage(victim);

        script.start(victim);
        script.puts(sound, "other", 3);
        script.run(MANY_ROUNDS);
        assertThat(script.member(victim).health().standsIn()).isTrue();
        assertThat(isReplaced(victim)).as("replaced on one member's word").isFalse();
        cluster.assertRefuses(victim);

        script.start(third);
        cluster.awaitRepair(victim);
        assertThat(victim.lives()).isEqualTo(2);
    }

    @ParameterizedTest(name = "leader: {0}")
    @ValueSource(booleans = {false, true})
    void aPageThatBreaksUnderARunningMemberIsRepairedInItsProcess(boolean leads) throws IOException {
        start(3, 5);
        if (leads) victim = leader;
        script.damaged.add(victim);
        for (long at = 2 * 4096 + 8; at < victim.disk().size(Host.DATABASE); at += 4096) {
            victim.disk().flipBit(Host.DATABASE, at, 7);
        }

        cluster.awaitRepair(victim);
        assertThat(victim.lives()).isOne();
        cluster.assertUntouched(script.others(victim));
    }

    @Test
    void aMissingDatabaseIsFetched() throws Exception {
        start(3, 5);
        victim.stop();
        victim.disk().delete(Host.DATABASE);

        script.start(victim);

        cluster.awaitRepair(victim);
    }

    @Test
    void aStandInThatIsFarBehindServesTheLeadersDatabaseOnlyOnceTheOthersConfirmIt() throws Exception {
        start(3, 5);
        Host third = script.others(victim, leader).getFirst();
        victim.stop();
        cluster.breakPage(victim);
        script.puts(leader, "other", 30);
        third.stop();

        script.start(victim);
        script.until("it has the leader's database", () -> isReplaced(victim));
        script.run(MANY_ROUNDS);
        cluster.assertRefuses(victim);

        script.start(third);
        cluster.awaitRepair(victim);
    }

    @Test
    void aFetchedDatabaseWaitsForTheLog() {
        start(3, NO_SNAPSHOTS);
        cluster.fence(victim);
        script.core.stall(victim, "consensus", MANY_ROUNDS);
        script.puts(script.leader(), "other", 5);

        victim.disk().faults(operation -> null);
        script.run(MANY_ROUNDS / 2);

        assertThat(script.deaths).as("deaths").isEmpty();
        assertThat(DamagedCluster.exists(victim, DamagedCluster.FETCHED)).isTrue();
        cluster.awaitRepair(victim);
    }

    @Test
    void aDatabaseThatChangesOnItsWayIsNotTaken() {
        start(3, NO_SNAPSHOTS);
        cluster.flipValues(victim, 0);
        int[] spoilt = {0};
        victim.disk().faults(operation -> {
            if (operation.kind() == DiskOperation.Kind.SYNC && operation.path().equals(DamagedCluster.FETCHED)) {
                DatabaseDamage.value(victim, DamagedCluster.FETCHED, DamagedCluster.VALUE, 1);
                spoilt[0]++;
            }
            return null;
        });

        script.until("it has tried thrice", () -> spoilt[0] == 3);
        assertThat(isReplaced(victim)).as("took a wrong database").isFalse();

        victim.disk().faults(operation -> null);
        cluster.awaitRepair(victim);
    }

    @Test
    void twoOfFiveAreRepairedTogether() throws Exception {
        start(5, 5);
        Host first = script.hosts.get(0);
        Host second = script.hosts.get(1);
        second.stop();
        cluster.breakPage(second);
        cluster.flipValues(first, 0); // the peer that the second victim asks first

        script.start(second);

        script.until("both have other databases", () -> isReplaced(first) && isReplaced(second));
        script.until("both serve", () -> !isFenced(first) && !isFenced(second));
        cluster.awaitRepair(second);
        cluster.assertUntouched(script.hosts.subList(2, 5));
    }

    @Test
    void withoutAMajorityNobodyIsTouchedAndNobodyStops() {
        start(3, NO_SNAPSHOTS);
        cluster.flipValues(script.hosts.get(0), 0);
        cluster.flipValues(script.hosts.get(1), 1);

        script.run(MANY_ROUNDS);

        cluster.assertUntouched(script.hosts);
        script.put(script.leader(), "other", "v");
    }

    @Test
    void damageThatALeaderHasPassedOnDoesNotOutvoteTheSoundMember() throws Exception {
        start(3, 5);
        Host receiver = script.others(leader).getFirst();
        Host sound = script.others(leader).getLast();
        receiver.stop();
        script.puts(leader, "other", 30);
        cluster.flipValues(leader, 0);
        script.damaged.add(receiver);

        script.start(receiver);
        script.awaitReady();
        assertThat(script.api.value(receiver, "k0")).isNotEqualTo(DamagedCluster.VALUE);
        script.restart(receiver, true);
        script.run(MANY_ROUNDS);

        cluster.assertUntouched(List.of(sound));
        cluster.assertKeys(sound);
    }

    @Test
    void aLeadersCopyCountsOnceTheOthersHaveConfirmedIt() throws Exception {
        start(3, 5);
        Host receiver = script.follower();
        receiver.stop();
        script.puts(leader, "other", 30);
        script.start(receiver);
        script.until(
                "it has a copy",
                () -> script.member(receiver).database().origin().isSecondHand());
        script.until(
                "it is confirmed",
                () -> !script.member(receiver).database().origin().isSecondHand());

        cluster.flipValues(leader, 0);

        cluster.awaitRepair(leader);
    }

    @Test
    void anEtcdMemberHelpsToMakeAMajority() {
        besideEtcd(1).awaitRepair(script.hosts.getLast());
    }

    @Test
    void etcdMembersAloneOutvoteNobody() {
        besideEtcd(2).assertUntouched(script.hosts);
    }

    /** Damages the last member. To its peers, a member whose autopilot is off answers as etcd does. */
    private DamagedCluster besideEtcd(int etcdMembers) {
        start(3, NO_SNAPSHOTS, host -> {
            if (host.number() <= etcdMembers) host.autopilot = OFF;
        });
        cluster.flipValues(script.hosts.getLast(), 0);
        script.run(MANY_ROUNDS);
        return cluster;
    }

    @Test
    void anAlarmThatWasAskedForIsRaisedAndThenClearedByTheRepair() throws Exception {
        start(3, NO_SNAPSHOTS, host -> host.raisesAlarms(true));
        long id = script.id(victim);
        victim.stop();
        cluster.flipValues(victim, 0);
        script.start(victim);

        script.until(
                "an alarm is raised", () -> script.published(leader).alarms().corrupt());
        script.run(4 * SECOND);
        assertThat(script.core.alarms(leader))
                .extracting(AlarmMember::getMemberID)
                .containsExactly(id);

        cluster.awaitRepair(victim);
        assertThat(script.core.actions(victim)).containsExactly("disarm-corrupt", "unfence");
        script.put(leader, "other", "v");
    }

    @Test
    void aMemberThatIsAloneOrHasNoAutopilotEndsAsEtcdDoes() throws Exception {
        for (int members : List.of(1, 3)) {
            start(members, 5);
            victim = leader;
            victim.stop();
            if (members > 1) victim.autopilot = OFF;
            cluster.breakPage(victim);

            script.start(victim);

            assertThat(script.deaths.get(victim)).isInstanceOf(StartError.class).hasMessageContaining("page");
        }
    }

    /** After each cut, a member that knows nothing of repairs must find a directory that it can open, as etcd must. */
    @Test
    void thePowerMayFailAtEveryStepOfARepair() throws Exception {
        for (int step = 0; ; step++) {
            start(3, 5);
            cluster.flipValues(victim, 0);
            MemberSetup setup = script.member(victim).setup();
            int before = step;
            int[] left = {before};
            victim.disk().faults(operation -> {
                boolean counts = operation.kind().mutates()
                        && (left[0] < before || operation.path().equals(DamagedCluster.FETCHED));
                return counts && left[0]-- == 0 ? new DiskFault.PowerLoss() : null;
            });
            script.until(
                    "the power fails or the repair ends",
                    () -> left[0] < 0 || (isReplaced(victim) && !isFenced(victim)));
            if (left[0] >= 0) {
                assertThat(step).as("the steps of a repair").isGreaterThan(15);
                return;
            }
            victim.kill(true);
            assertThat(DamagedCluster.exists(victim, Host.DATABASE))
                    .as("step %d leaves a database", step)
                    .isTrue();
            WholeState.open(victim, victim.image(), setup).close();

            script.start(victim);
            cluster.awaitRepair(victim);
        }
    }
}
