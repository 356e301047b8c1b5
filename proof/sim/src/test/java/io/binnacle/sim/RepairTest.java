package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.base.Check;
import io.binnacle.io.sim.DiskFault;
import io.binnacle.io.sim.DiskOperation;
import io.binnacle.member.autopilot.AutopilotSettings;
import io.binnacle.member.autopilot.Mode;
import io.binnacle.member.setup.MemberSetup;
import io.binnacle.member.start.StartError;
import io.binnacle.sim.client.Rpc;
import io.binnacle.sim.fault.Rot;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member with a damaged database repairs itself, and only if a majority shows what is right. */
class RepairTest {

    private static final long NO_SNAPSHOTS = 10_000;
    private static final long MANY_ROUNDS = 20 * SECOND;
    private static final AutopilotSettings OFF = new AutopilotSettings(Mode.OFF, SECOND);

    @SuppressWarnings("NullAway.Init") // each test starts its own
    private Rotten cluster;

    @SuppressWarnings("NullAway.Init") // the same
    private Script script;

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    private void start(int members, long snapshotCount, Script.Preparation more) throws IOException {
        cluster = new Rotten(1, members, snapshotCount, more);
        script = cluster.script;
    }

    private void start(int members, long snapshotCount) throws IOException {
        start(members, snapshotCount, host -> {});
    }

    @Test
    void anOutvotedFollowerRepairsItselfInItsProcessWhileEveryWriteSucceeds() throws IOException {
        start(3, 5);
        Host leader = script.leader();
        Host victim = script.follower();
        long id = script.member(victim).id();
        long term = script.member(victim).raft().leadership().term();
        cluster.flipValues(victim, 0);
        assertThat(script.get(victim, "k0").getKvs(0).getValue().toStringUtf8()).isNotEqualTo(Rotten.VALUE);

        long deadline = script.world.now() + 10 * SECOND;
        while (!Rotten.exists(victim, Rotten.KEPT) || Rotten.isFenced(victim)) {
            PutRequest put = PutRequest.newBuilder().setKey(Script.utf8("load")).build();
            assertThat(script.ask(leader, "KV/Put", put, PutResponse.parser())).isInstanceOf(Rpc.Answered.class);
            assertThat(script.world.now()).as("the time of the repair").isLessThan(deadline);
            script.run(SECOND / 50);
        }

        cluster.awaitRepair(victim);
        assertThat(victim.lives()).isOne();
        assertThat(script.member(victim).id()).isEqualTo(id);
        assertThat(script.member(victim).raft().leadership().term()).isEqualTo(term);
        assertThat(cluster.actions(victim)).containsExactly("unfence");
        cluster.assertUntouched(cluster.others(victim));
    }

    @Test
    void anOutvotedLeaderHandsOverKeepsVotingAndRemembersItsVerdict() throws Exception {
        start(3, NO_SNAPSHOTS);
        Host victim = script.leader();
        Rotten.blockFetches(victim);
        cluster.flipValues(victim, 0);

        cluster.awaitFence(victim);
        cluster.assertRefuses(victim);
        Host leader = script.leaderOtherThan(victim);
        cluster.assertUntouched(cluster.others(victim));

        Host third = cluster.others(victim).stream()
                .filter(host -> host != leader)
                .findFirst()
                .orElseThrow();
        third.stop();
        victim.kill(true);
        script.start(victim);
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
        Host victim = script.leader();
        Rotten.blockFetches(victim);
        cluster.flipValues(victim, 0);
        cluster.awaitFence(victim);
        Host sound = script.leaderOtherThan(victim);
        Host behind = cluster.others(victim).stream()
                .filter(host -> host != sound)
                .findFirst()
                .orElseThrow();
        behind.stop();
        script.puts(sound, "other", 30);
        sound.stop();

        script.start(behind);
        script.until(
                "the victim leads",
                () -> script.member(victim).raft().leadership().local());
        script.run(MANY_ROUNDS);

        assertThat(script.net.snapshots()).as("snapshots sent").isZero();

        script.start(sound);
        script.run(SECOND / 100);
        script.net.cut(victim, sound, false); // now the member that is behind has been connected longest
        script.until("the victim hands over to a member that needs none", () -> script.net.snapshots() > 0);
        assertThat(script.leader()).isSameAs(sound);
    }

    @Test
    void aBitIsFoundInAStoreThatIsCompactedAtItsLastRevision() throws IOException {
        start(3, NO_SNAPSHOTS);
        script.compact(script.leader(), script.put(script.leader(), "other", "v"));
        script.run(SECOND);
        Host victim = script.follower();
        cluster.flipValues(victim, 0);

        cluster.awaitRepair(victim);
    }

    @ParameterizedTest(name = "ahead: {0}")
    @ValueSource(booleans = {false, true})
    void aMemberThatATransactionHasTakenToAnotherRevisionIsOutvoted(boolean ahead) throws IOException {
        start(3, NO_SNAPSHOTS);
        Host victim = script.follower();
        cluster.flipValues(victim, 0);
        TxnRequest txn = TxnRequest.newBuilder()
                .addCompare(Compare.newBuilder()
                        .setKey(Script.utf8("k0"))
                        .setTarget(Compare.CompareTarget.VALUE)
                        .setResult(ahead ? Compare.CompareResult.NOT_EQUAL : Compare.CompareResult.EQUAL)
                        .setValue(Script.utf8(Rotten.VALUE)))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder().setKey(Script.utf8("other"))))
                .build();
        long revision = script.must(script.leader(), "KV/Txn", txn, TxnResponse.parser())
                .getHeader()
                .getRevision();
        script.compact(script.leader(), revision);
        script.run(SECOND / 10);
        assertThat(script.member(victim).published().kv().revision()).isEqualTo(ahead ? revision + 1 : revision - 1);

        cluster.awaitRepair(victim);
        cluster.assertUntouched(cluster.others(victim));
    }

    @ParameterizedTest(name = "entries between snapshots: {0}")
    @ValueSource(longs = {5, NO_SNAPSHOTS})
    void aMemberThatCannotLoadItsDatabaseVotesUntilAMajorityGivesItAnother(long snapshotCount) throws Exception {
        start(3, snapshotCount);
        Host victim = script.leader();
        Host sound = cluster.others(victim).getFirst();
        Host third = cluster.others(victim).getLast();
        third.stop();
        victim.stop();
        cluster.breakPage(victim);

        script.start(victim);
        script.puts(sound, "other", 3);
        script.run(MANY_ROUNDS);
        assertThat(script.member(victim).health().standsIn()).isTrue();
        assertThat(Rotten.exists(victim, Rotten.KEPT))
                .as("replaced on one member's word")
                .isFalse();
        cluster.assertRefuses(victim);

        script.start(third);
        cluster.awaitRepair(victim);
        assertThat(victim.lives()).isEqualTo(2);
    }

    @ParameterizedTest(name = "leader: {0}")
    @ValueSource(booleans = {false, true})
    void aPageThatBreaksUnderARunningMemberIsRepairedInItsProcess(boolean leads) throws IOException {
        start(3, 5);
        Host victim = leads ? script.leader() : script.follower();
        script.damaged.add(victim);
        for (long at = 2 * 4096 + 8; at < victim.disk().size(Rot.DATABASE); at += 4096) {
            victim.disk().flipBit(Rot.DATABASE, at, 7);
        }

        cluster.awaitRepair(victim);
        assertThat(victim.lives()).isOne();
        cluster.assertUntouched(cluster.others(victim));
    }

    @Test
    void aMissingDatabaseIsFetched() throws Exception {
        start(3, 5);
        Host victim = script.follower();
        victim.stop();
        victim.disk().delete(Rot.DATABASE);

        script.start(victim);

        cluster.awaitRepair(victim);
    }

    @Test
    void aStandInThatIsFarBehindServesTheLeadersDatabaseOnlyOnceTheOthersConfirmIt() throws Exception {
        start(3, 5);
        Host leader = script.leader();
        Host victim = script.follower();
        Host third = cluster.others(victim).stream()
                .filter(host -> host != leader)
                .findFirst()
                .orElseThrow();
        victim.stop();
        cluster.breakPage(victim);
        script.puts(leader, "other", 30);
        third.stop();

        script.start(victim);
        script.until("it has the leader's database", () -> Rotten.exists(victim, Rotten.KEPT));
        script.run(MANY_ROUNDS);
        cluster.assertRefuses(victim);

        script.start(third);
        cluster.awaitRepair(victim);
    }

    @Test
    void aFetchedDatabaseWaitsForTheLog() throws IOException {
        start(3, NO_SNAPSHOTS);
        Host victim = script.follower();
        Rotten.blockFetches(victim);
        cluster.flipValues(victim, 0);
        cluster.awaitFence(victim);
        Life life = Check.present(victim.life());
        life.hold(
                life.agents().stream()
                        .filter(agent -> agent.name().equals("consensus"))
                        .findFirst()
                        .orElseThrow(),
                MANY_ROUNDS);
        script.puts(script.leader(), "other", 5);

        victim.disk().faults(operation -> null);
        script.run(MANY_ROUNDS / 2);

        assertThat(script.deaths).as("deaths").isEmpty();
        assertThat(Rotten.exists(victim, Rotten.FETCHED)).isTrue();
        cluster.awaitRepair(victim);
    }

    @Test
    void aDatabaseThatChangesOnItsWayIsNotTaken() throws IOException {
        start(3, NO_SNAPSHOTS);
        Host victim = script.follower();
        cluster.flipValues(victim, 0);
        int[] spoilt = {0};
        victim.disk().faults(operation -> {
            if (operation.kind() == DiskOperation.Kind.SYNC && operation.path().equals(Rotten.FETCHED)) {
                Rot.value(victim, Rotten.FETCHED, Rotten.VALUE, 1);
                spoilt[0]++;
            }
            return null;
        });

        script.until("it has tried thrice", () -> spoilt[0] == 3);
        assertThat(Rotten.exists(victim, Rotten.KEPT))
                .as("took a wrong database")
                .isFalse();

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
        cluster.flipValues(first, 0); // the first that the other asks

        script.start(second);

        script.until(
                "both have other databases",
                () -> Rotten.exists(first, Rotten.KEPT) && Rotten.exists(second, Rotten.KEPT));
        script.until("both serve", () -> !Rotten.isFenced(first) && !Rotten.isFenced(second));
        cluster.awaitRepair(second);
        cluster.assertUntouched(script.hosts.subList(2, 5));
    }

    @Test
    void withoutAMajorityNobodyIsTouchedAndNobodyStops() throws IOException {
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
        Host leader = script.leader();
        Host heir = cluster.others(leader).getFirst();
        Host sound = cluster.others(leader).getLast();
        heir.stop();
        script.puts(leader, "other", 30);
        cluster.flipValues(leader, 0);
        script.damaged.add(heir);

        script.start(heir);
        script.awaitReady();
        assertThat(script.get(heir, "k0").getKvs(0).getValue().toStringUtf8()).isNotEqualTo(Rotten.VALUE);
        heir.kill(true);
        script.start(heir);
        script.run(MANY_ROUNDS);

        cluster.assertUntouched(List.of(sound));
        cluster.assertKeys(sound);
    }

    @Test
    void aLeadersCopyCountsOnceTheOthersHaveConfirmedIt() throws Exception {
        start(3, 5);
        Host leader = script.leader();
        Host heir = script.follower();
        heir.stop();
        script.puts(leader, "other", 30);
        script.start(heir);
        script.until(
                "it has a copy", () -> script.member(heir).database().origin().isSecondHand());
        script.until(
                "it is confirmed",
                () -> !script.member(heir).database().origin().isSecondHand());

        cluster.flipValues(leader, 0);

        cluster.awaitRepair(leader);
    }

    @Test
    void anEtcdMemberHelpsToMakeAMajority() throws IOException {
        besideEtcd(1).awaitRepair(script.hosts.getLast());
    }

    @Test
    void etcdMembersAloneOutvoteNobody() throws IOException {
        besideEtcd(2).assertUntouched(script.hosts);
    }

    /** Damages the last member. To its peers, a member whose autopilot is off answers as etcd does. */
    private Rotten besideEtcd(int etcdMembers) throws IOException {
        start(3, NO_SNAPSHOTS, host -> {
            if (host.number() <= etcdMembers) host.autopilot(OFF);
        });
        cluster.flipValues(script.hosts.getLast(), 0);
        script.run(MANY_ROUNDS);
        return cluster;
    }

    @Test
    void anAlarmThatWasAskedForIsRaisedAndThenClearedByTheRepair() throws Exception {
        start(3, NO_SNAPSHOTS, host -> host.raisesAlarms(true));
        Host leader = script.leader();
        Host victim = script.follower();
        long id = script.member(victim).id();
        victim.stop();
        cluster.flipValues(victim, 0);
        script.start(victim);

        script.until(
                "an alarm is raised",
                () -> script.member(leader).published().alarms().corrupt());
        script.run(4 * SECOND);
        assertThat(script.member(leader).published().alarms().raised())
                .extracting(AlarmMember::getMemberID)
                .containsExactly(id);

        cluster.awaitRepair(victim);
        assertThat(cluster.actions(victim)).containsExactly("disarm-corrupt", "unfence");
        script.put(leader, "other", "v");
    }

    @Test
    void aMemberThatIsAloneOrHasNoAutopilotEndsAsEtcdDoes() throws Exception {
        for (int members : List.of(1, 3)) {
            start(members, 5);
            Host victim = script.leader();
            victim.stop();
            if (members > 1) victim.autopilot(OFF);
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
            Host victim = script.follower();
            cluster.flipValues(victim, 0);
            MemberSetup setup = script.member(victim).setup();
            int before = step;
            int[] left = {before};
            victim.disk().faults(operation -> {
                boolean counts = operation.kind().mutates()
                        && (left[0] < before || operation.path().equals(Rotten.FETCHED));
                return counts && left[0]-- == 0 ? new DiskFault.PowerLoss() : null;
            });
            script.until(
                    "the power fails or the repair ends",
                    () -> left[0] < 0 || (Rotten.exists(victim, Rotten.KEPT) && !Rotten.isFenced(victim)));
            if (left[0] >= 0) {
                assertThat(step).as("the steps of a repair").isGreaterThan(15);
                return;
            }
            victim.kill(true);
            assertThat(Rotten.exists(victim, Rot.DATABASE))
                    .as("step %d leaves a database", step)
                    .isTrue();
            WholeState.open(victim, victim.image(), setup).close();

            script.start(victim);
            cluster.awaitRepair(victim);
        }
    }
}
