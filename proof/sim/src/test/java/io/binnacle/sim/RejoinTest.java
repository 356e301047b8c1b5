package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.io.sim.SimDisk;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.commands.Member;
import io.binnacle.raft.MessageType;
import io.binnacle.sim.world.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members that lose their data in mode {@code full}. Nobody restarts a process unless the test does. */
class RejoinTest {

    private static final Path NOTE = Host.DATA.resolve("rejoin.json");
    private static final String SEGMENT = "0000000000000000-0000000000000000.wal";
    private static final PeerAnswer GONE = new PeerAnswer.Failed("connection refused");

    private final AutopilotCluster cluster = new AutopilotCluster(3);
    private final Script script = cluster.script;
    private final Host a = script.host(1);
    private final Host b = script.host(2);
    private final Host c = script.host(3);

    @ParameterizedTest
    @ValueSource(strings = {"new", "existing", "alone"})
    void aWipedLeaderComesBackUnderANewIdAndRestartsWithItsOldFlags(String flags) throws IOException {
        long old = cluster.wipe(a);

        start(a, flags);

        cluster.awaitInPlaceOf(a, old);
        assertThat(script.member(a).autopilot().count(Action.REJOIN)).isOne();
        assertThat(a.disk().exists(NOTE)).isFalse();
        long id = script.id(a);
        a.kill(true);
        start(a, flags);
        cluster.awaitInPlaceOf(a, old);
        assertThat(script.id(a)).isEqualTo(id);
        cluster.assertNothingChanges();
    }

    @Test
    void aFounderThatIsWipedAgainWhileNoPeerAnswersDoesNotStopAsRemoved() {
        long first = cluster.wipe(c);
        script.start(c);
        cluster.awaitInPlaceOf(c, first);
        script.run(SECOND);
        long second = cluster.wipe(c);
        a.kill(false);
        b.kill(false);
        script.start(c);
        assertThat(script.id(c)).isEqualTo(first);

        script.start(a);
        script.start(b);

        cluster.awaitInPlaceOf(c, second);
    }

    @Test
    void aSuccessorThatIsWipedBeforeItHasPublishedItselfRejoinsOnceMoreAndKeepsNoEmptyData() throws IOException {
        long first = cluster.wipe(c);
        script.net.overrides.drops = message -> message.type() == MessageType.PROP; // it cannot publish itself
        script.start(c);
        script.until("it runs as a successor", () -> c.life() != null && script.id(c) != first);
        script.run(3 * SECOND);
        long second = cluster.wipe(c);
        script.net.overrides.drops = _ -> false;
        assertThat(cluster.members())
                .filteredOn(Member::learner)
                .singleElement()
                .matches(each -> !each.hasRun());

        script.start(c);

        cluster.awaitInPlaceOf(c, second);
        assertThat(cluster.ids()).hasSize(3).doesNotContain(first);
        assertThat(c.disk().list(Host.DATA)).noneMatch(name -> name.startsWith("quarantine-"));
    }

    @Test
    void aWipedMemberWhoseFirstCallerGoesAwayFindsTheClusterThroughLaterOnes() {
        long old = cluster.wipe(c);
        script.cut(a, c, true);
        start(c, "alone");
        script.net.overrides.response =
                (urls, _) -> c.life() == null && urls.equals(List.of("http://10.0.0.2:2380")) ? GONE : null;
        script.until("it has asked its caller in vain", () -> c.waitsFor().contains("no member answers"));

        script.cut(a, c, false);

        cluster.awaitInPlaceOf(c, old);
    }

    @Test
    void aDamagedLogIsKeptAsideAndThePeersAreFoundInTheDatabase() throws IOException {
        long old = damage(c);

        start(c, "alone");

        cluster.awaitInPlaceOf(c, old);
        assertThat(keptSegments(c)).isOne();
    }

    @Test
    void aMemberWhoseDatabaseIsDamagedTooFindsItsPeersInTheFlags() throws IOException {
        long old = damage(c);
        for (int meta = 0; meta < 2; meta++) c.disk().flipBit(Host.DATABASE, meta * 4096 + 16, 0);

        script.start(c);

        cluster.awaitInPlaceOf(c, old);
    }

    @Test
    void aMemberWhoseLogIsGoneComesBack() throws IOException {
        long old = script.id(c);
        c.kill(false);
        c.disk().deleteTree(Host.LOG);

        start(c, "alone");

        script.until("it runs", () -> c.life() != null);
        assertThat(script.id(c)).as("its id").isNotEqualTo(old);
        cluster.awaitInPlaceOf(c, old);
    }

    @Test
    void aVerdictThatStoppedTheMemberIsActedOnOnceTheModeIsFull() {
        SimDisk image = c.image();
        script.put(a, "other", "v");
        script.run(5 * SECOND);
        long old = script.id(c);
        c.kill(false);
        c.replaceDisk(image);
        c.autopilot = AutopilotSettings.DEFAULT;
        script.start(c);
        assertThat(script.end(c)).contains("binnacle member replace " + Member.hex(old));
        cluster.assertNothingChanges();

        c.autopilot = AutopilotCluster.FULL;
        script.start(c);

        cluster.awaitInPlaceOf(c, old);
    }

    @Test
    void aRejoinResumesAfterAPowerCutAtAnyDiskOperation() throws IOException {
        int cuts = 0;
        for (int operation = 0; ; operation++) {
            script.run(10 * SECOND); // the leader rests between two removals
            long old = damage(c);
            int kept = keptSegments(c);
            DiskFaults.failPower(c, each -> each.path().endsWith("rejoin.json.tmp"), operation);
            start(c, "alone");
            script.until("it dies or runs", () -> script.deaths.containsKey(c) || c.life() != null);
            c.disk().faults(each -> null);
            boolean wasCut = c.life() == null;
            c.kill(true);
            start(c, "alone");

            cluster.awaitInPlaceOf(c, old);
            assertThat(cluster.members()).hasSize(3);
            assertThat(keptSegments(c)).isGreaterThan(kept);
            if (!wasCut) break;
            cuts++;
        }
        assertThat(cuts).isGreaterThan(20);
    }

    @Test
    void withoutAQuorumNothingIsTouchedAndTheNewestWriteSurvives() throws IOException {
        script.isolate(c, true);
        script.put(a, "newest", "v");
        a.kill(false);
        long old = damage(b);
        script.isolate(c, false);

        script.start(b);
        script.run(2 * AutopilotCluster.PATIENCE_NANOS);

        assertThat(b.isUp()).isTrue();
        assertThat(b.disk().list(Host.DATA)).as("its directory").containsExactly("member");
        script.start(a);
        cluster.awaitInPlaceOf(b, old);
        assertThat(script.get(b, "newest").getCount()).isOne();
    }

    @Test
    void twoOfFiveComeBackOneAfterTheOther() {
        AutopilotCluster five = new AutopilotCluster(5);
        List<Host> wiped = List.of(five.script.host(1), five.script.host(2));
        for (Host host : wiped) five.wipe(host);

        wiped.forEach(five.script::start);

        five.script.until("both vote", () -> {
            assertThat(five.members().stream().filter(each -> !each.learner())).hasSizeGreaterThanOrEqualTo(4);
            return wiped.stream().allMatch(Host::votes);
        });
        five.script.converged();
    }

    @ParameterizedTest
    @ValueSource(strings = {"new", "existing"})
    void aMemberThatWasRemovedAndEmptiedStaysOut(String flags) {
        script.api.removeMember(a, cluster.wipe(c));

        start(c, flags);

        script.end(c);
        cluster.assertNothingChanges();
        assertThat(cluster.members()).hasSize(2);
    }

    @Test
    void aMemberThatAnOperatorRemovesBetweenItsNoteAndItsRequestStaysOut() throws IOException {
        long old = damage(c);
        c.disk().faults(operation -> {
            if (operation.path().endsWith("rejoin.json.tmp")) c.pause(SECOND);
            return null;
        });
        script.start(c);
        script.until("it has noted the removal", () -> c.pausedUntilNanos() > 0);
        script.api.removeMember(script.leader(), old);

        assertThat(script.end(c)).contains("has removed it");
        script.start(c);
        assertThat(script.end(c)).contains("has removed it");
        assertThat(cluster.members()).hasSize(2);
        assertThat(c.disk().list(Host.DATA)).containsExactly("member");
    }

    @Test
    void aWipedFounderThatHasAcknowledgedAWriteAloneIsLeftToAPerson() {
        script.damaged.add(c);
        script.isolate(c, true);
        cluster.wipe(c);
        start(c, "alone");
        script.put(c, "alone", "v");

        script.isolate(c, false);

        assertThat(script.end(c)).contains("What it has accepted alone is not in that cluster");
        start(c, "alone");
        cluster.assertNothingChanges();
    }

    /** Without one founder's address, the cluster id does not show the token. The successors' ids do. */
    @ParameterizedTest
    @ValueSource(strings = {"new", "alone"})
    void theTokenIsRecognisedAfterEachFounderHasRejoinedOrLeft(String flags) {
        Host added = cluster.newHost();
        script.run(6 * SECOND); // members must have been connected for five seconds
        script.api.addMember(a, added.number(), false);
        start(added, "existing");
        script.run(6 * SECOND);
        script.api.removeMember(script.leader(), script.id(c));
        script.end(c);
        script.hosts.remove(c);

        for (Host host : List.of(a, b, a, b, a)) {
            script.run(10 * SECOND); // the leader rests between two removals
            long old = cluster.wipe(host);
            start(host, flags);
            cluster.awaitInPlaceOf(host, old);
        }
    }

    @Test
    void aWipedMemberWithANewTokenDoesNotJoinTheOldCluster() {
        script.damaged.add(c);
        cluster.wipe(c);
        script.token = "another";

        script.start(c);

        cluster.assertNothingChanges();
    }

    @Test
    void underALeaderInAnotherModeItStopsAndNamesTheCommand() throws Exception {
        script.core.restart(b, AutopilotSettings.DEFAULT);
        script.lead(b);
        long old = cluster.wipe(c);

        script.start(c);

        assertThat(script.end(c))
                .contains("m2=it runs etcd, or its autopilot is not in mode full", "member replace m3");
        assertThat(cluster.ids()).contains(old);
    }

    @Test
    void aLearnerThatAnOperatorHasAddedInItsPlaceIsTakenOverWithTheOldFlags() throws IOException {
        long old = damage(c);
        script.api.removeMember(script.leader(), old);
        long added = cluster.addLearner(c);

        script.start(c);

        cluster.awaitInPlaceOf(c, old);
        assertThat(cluster.members()).extracting(Member::id).contains(added);
    }

    private void start(Host host, String flags) {
        script.start(
                host, Script.naming(flags.equals("alone") ? List.of(host) : script.hosts), flags.equals("existing"));
    }

    /** Stops a member, flips a bit in its log's first record, and returns its id. */
    private long damage(Host host) throws IOException {
        long id = script.id(host);
        script.run(SECOND); // its database is then on the disk
        host.kill(false);
        host.disk().flipBit(Host.LOG.resolve(SEGMENT), 40, 0);
        return id;
    }

    private static int keptSegments(Host host) throws IOException {
        int kept = 0;
        for (String name : host.disk().list(Host.DATA)) {
            boolean isKept = name.startsWith("quarantine-")
                    && host.disk()
                            .exists(Host.DATA
                                    .resolve(name)
                                    .resolve("member/wal")
                                    .resolve(SEGMENT));
            if (isKept) kept++;
        }
        return kept;
    }

    @Test
    void aMemberThatNobodyHasAddedFoundsNoClusterBesideTheRunningOne() {
        Host fourth = cluster.newHost();
        script.start(fourth);
        assertThat(script.end(fourth)).contains("already runs", "etcdctl member add");

        cluster.addLearner(fourth);
        script.start(fourth, Script.naming(script.hosts), true);
        script.until("it votes", fourth::votes);
        script.converged();
    }
}
