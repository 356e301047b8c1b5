package io.binnacle.sim;

import static io.binnacle.sim.DiskFaults.DATABASE;
import static io.binnacle.sim.DiskFaults.LOG;
import static io.binnacle.sim.DiskFaults.delay;
import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Seed;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members, of which some have a slow or stalled disk. */
class SlowDiskTest {

    private static final long SLOW = 200 * MILLI;

    private final Script script = new Script(Seed.value(), 3, 10_000, host -> host.autopilot = AutopilotCluster.FULL);
    private final Host leader = script.leader();
    private final Host follower = script.follower();

    @Test
    void nobodyWaitsForTheDiskOfAMinorityNotEvenItsOwnClients() {
        for (Host slow : List.of(follower, leader)) {
            slow(slow, SLOW);
            for (Host host : script.hosts) {
                assertThat(nanosOf(() -> script.put(host, "k", "v"))).isLessThan(SLOW / 4);
                assertThat(nanosOf(() -> script.get(host, "k"))).isLessThan(SLOW / 4);
            }
            slow.disk().faults(_ -> null);
            script.run(SECOND);
        }
    }

    @Test
    void aWriteWaitsForTheDisksOfAMajorityAndAReadForNone() {
        slow(leader, SLOW);
        slow(follower, SLOW);
        script.run(SECOND);

        for (Host host : script.hosts) {
            assertThat(nanosOf(() -> script.put(host, "k", "v"))).isGreaterThanOrEqualTo(SLOW);
            script.api.sendPut(host, "k", "v", SECOND);
            assertThat(nanosOf(() -> script.get(host, "k"))).isLessThan(SLOW / 4);
            script.run(SECOND);
        }
    }

    /** The election timeout is a second, and an election takes the candidate's sync and then a voter's. */
    @ParameterizedTest
    @ValueSource(ints = {800, 1800})
    void twoDisksThatSyncAsSlowlyAsAnElectionTimesOutElectALeader(int syncMillis) {
        script.others(leader).forEach(host -> slow(host, syncMillis * MILLI));

        leader.kill(false);

        script.put(script.leaderOtherThan(leader), "k", "after");
    }

    /** etcd's candidates wait for up to two election timeouts. */
    @Test
    void aCandidateWaitsForTheVoteOfASlowDiskThatIsBehind() {
        slow(follower, 1600 * MILLI);
        script.isolate(follower, true);
        script.put(leader, "k", "not on the slow disk");

        leader.kill(false);
        script.isolate(follower, false);

        assertThat(script.leaderOtherThan(leader)).isNotEqualTo(follower);
    }

    @Test
    void aSlowLeaderHandsOverOnceAndAllSlowOnesKeepLeading() {
        slow(leader, SLOW);
        write(follower, 6 * SECOND);
        Host next = script.leader();
        long term = script.leadership(next).term();
        assertThat(next).isNotEqualTo(leader);

        write(follower, 10 * SECOND);
        for (Host host : script.hosts) slow(host, host.equals(next) ? 2 * SLOW : SLOW);
        write(follower, 10 * SECOND);

        assertThat(script.leadership(next).term()).isEqualTo(term);
        assertThat(script.core.actions(leader)).containsExactly("hand-over-slow");
        assertThat(script.core.actions(next)).isEmpty();
    }

    @Test
    void aSlowLeaderHandsOverOnlyOnceItHasSentItsSnapshot() throws Exception {
        script.keepLog(50, 20, 40_000);
        restartAll(Mode.FULL);
        script.puts(leader, "k", 150);
        var held = script.net.overrides.holdSnapshots();
        script.run(6 * SECOND); // members must have been connected for five seconds
        script.api.addMember(leader, 4, true);
        script.join();
        script.until("a transfer", () -> !held.isEmpty());

        slow(leader, SLOW);
        write(follower, 6 * SECOND);
        assertThat(script.core.actions(leader)).isEmpty();

        script.net.overrides.releaseSnapshots();
        write(follower, 6 * SECOND);
        assertThat(script.core.actions(leader)).contains("hand-over-slow");
    }

    @Test
    void withoutAutopilotASlowOrStalledLeaderKeepsItsOfficeAndItsClients() throws Exception {
        restartAll(Mode.OFF);

        slow(leader, SLOW);
        write(follower, 6 * SECOND);
        delay(leader, DATABASE, 40 * SECOND);
        write(follower, 5 * SECOND);

        assertThat(script.member(leader).health().isDiskStalled()).isTrue();
        assertThat(script.leader()).isEqualTo(leader);
        assertThat(script.api.tryPut(leader, "k", "v")).isInstanceOf(Answer.Answered.class);
        assertThat(script.core.actions(leader)).isEmpty();
    }

    @Test
    void byDefaultOnlyAStallMovesTheLeaderAndItsClientsStay() throws Exception {
        restartAll(Mode.SELF);
        slow(leader, SLOW);
        write(follower, 10 * SECOND);
        assertThat(script.core.actions(leader)).isEmpty();

        delay(leader, DATABASE, 40 * SECOND);
        write(follower, 5 * SECOND);

        assertThat(script.core.actions(leader)).containsExactly("hand-over");
        assertThat(script.api.tryPut(leader, "k", "v")).isInstanceOf(Answer.Answered.class);
    }

    @Test
    void aLeaderDoesNotHandOverForAStallThatHasEnded() {
        script.hosts.forEach(host -> delay(host, LOG, 5 * SECOND));
        write(leader, SECOND);
        script.hosts.forEach(host -> host.disk().faults(_ -> null));

        script.run(10 * SECOND);

        assertThat(script.core.actions(leader)).doesNotContain("hand-over");
    }

    /** The core of a member whose disk was slow before runs on in the stall. Any other waits with its log. */
    @ParameterizedTest
    @CsvSource({
        "false,false,false",
        "true,false,false",
        "false,true,false",
        "true,true,false",
        "false,false,true",
        "true,false,true",
        "false,true,true",
        "true,true,true"
    })
    void watchesThatRequireALeaderOutlastAStallOfAllDisks(boolean slowLeader, boolean slowFollowers, boolean busy)
            throws Exception {
        restartAll(Mode.SELF);
        if (slowLeader) slow(leader, 20 * MILLI);
        if (slowFollowers) script.others(leader).forEach(host -> slow(host, 20 * MILLI));
        List<Watching> watches = new ArrayList<>();
        script.hosts.forEach(host -> watches.add(watchWithLeader(host)));
        script.run(SECOND);
        script.put(leader, "k", "in the logs, but not yet in the databases");
        script.run(25 * MILLI);

        script.hosts.forEach(host -> delay(host, "/", 20 * SECOND));
        if (busy) write(leader, SECOND);
        script.run(10 * SECOND);
        assertThat(script.hosts)
                .map(script::member)
                .allMatch(member -> member.health().isDiskStalled());
        script.hosts.forEach(host -> watches.add(watchWithLeader(host)));
        script.hosts.forEach(host -> host.disk().faults(_ -> null));
        script.run(20 * SECOND);

        assertThat(watches).map(watch -> watch.end).containsOnlyNulls();
        watches.forEach(watch -> watch.heard.clear());
        script.put(leader, "k", "after");
        script.until(
                "all see it",
                () -> watches.stream().noneMatch(watch -> watch.events().isEmpty()));
    }

    @Test
    void aMemberThatIsCutOffEndsSuchAWatchOnceItsDiskAnswers() throws Exception {
        restartAll(Mode.SELF);
        slow(follower, SLOW);
        Watching watch = watchWithLeader(follower);
        script.run(SECOND);
        delay(follower, LOG, 9 * SECOND);
        script.put(follower, "k", "v");

        script.isolate(follower, true);
        script.run(8 * SECOND);
        assertThat(watch.end).isNull();
        script.run(5 * SECOND);

        assertThat(watch.end).asString().contains("no leader");
    }

    @Test
    void anHeirWhoseDiskAloneStallsEndsSuchAWatch() throws Exception {
        restartAll(Mode.SELF);
        Watching watch = watchWithLeader(follower);
        script.run(SECOND);
        delay(follower, LOG, 20 * SECOND);

        script.member(leader).raft().transferLeadership(script.id(follower));
        script.run(5 * SECOND);

        assertThat(watch.end).asString().contains("no leader");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aQuietClusterKeepsItsLeaderAndServesReadsWhileAllDisksStall(boolean oneIsDown) throws Exception {
        restartAll(Mode.SELF);
        if (oneIsDown) follower.kill(false);
        delay(leader, DATABASE, 20 * SECOND);
        script.put(leader, "k", "v");
        script.run(25 * MILLI);
        script.hosts.forEach(host -> delay(host, "/", 20 * SECOND));

        script.run(8 * SECOND);

        assertThat(script.member(leader).health().isDiskStalled()).isTrue();
        assertThat(script.core.actions(leader)).isEmpty();
        assertThat(nanosOf(() -> script.get(leader, "k"))).isLessThan(SLOW);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 150})
    void aLeaderWhoseDatabaseHasStalledHandsOverByTheNextWrite(int waitingMebibytes) throws Exception {
        restartAll(Mode.SELF);
        delay(leader, DATABASE, 60 * SECOND);
        String value = "x".repeat(1 << 20);
        for (int put = 0; put < waitingMebibytes; put++) script.put(follower, "k", value);
        script.run(8 * SECOND);

        assertThat(nanosOf(() -> script.put(follower, "k", "v"))).isLessThan(SLOW);
        script.run(SECOND);

        assertThat(script.leader()).isNotEqualTo(leader);
    }

    @Test
    void aLeaderHandsOverIfNothingCommitsWithoutItsStalledLog() throws Exception {
        restartAll(Mode.SELF);
        Host heir = script.others(leader).getFirst();
        Host unreached = script.others(leader).getLast();
        slow(leader, 20 * MILLI);
        script.run(SECOND);
        script.cut(leader, unreached, true);
        delay(leader, LOG, 60 * SECOND);

        script.api.sendPut(heir, "k", "v", SECOND);
        script.run(4 * SECOND);

        assertThat(script.core.actions(leader)).containsExactly("hand-over");
        assertThat(nanosOf(() -> script.put(unreached, "k", "v"))).isLessThan(SLOW);
    }

    private Watching watchWithLeader(Host host) {
        return new Watching(script, host, 1, Metadata.of("hasleader", "true"), Watching.since("k", 0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLeaseKeepsItsTimeThroughAHandOverFromASlowOrStalledDisk(boolean stalls) {
        script.api.grant(leader, 7, 60);
        script.put(leader, "leased", "v", 7);
        script.run(40 * SECOND);

        if (stalls) {
            delay(leader, DATABASE, 10 * SECOND);
        } else {
            slow(leader, SLOW);
        }
        write(follower, 6 * SECOND);

        assertThat(script.leader()).isNotEqualTo(leader);
        script.run(13 * SECOND);
        assertThat(script.get(follower, "leased").getCount()).isOne();
        script.run(11 * SECOND);
        assertThat(script.get(follower, "leased").getCount())
                .as("keys of the expired lease")
                .isZero();
    }

    private void restartAll(Mode mode) throws Exception {
        for (Host host : script.hosts) script.core.restart(host, new AutopilotSettings(mode, SECOND));
        script.lead(leader);
    }

    @Test
    void aPowerCutWhileApplyIsAheadLeavesADirectoryThatStartsAndIsNotTakenForAmnesia() {
        slow(follower, SLOW);
        delay(follower, LOG, 60 * SECOND);
        write(leader, 2 * SECOND + SECOND / 2);
        LocalMember ahead = script.member(follower);
        assertThat(ahead.published().appliedIndex())
                .isGreaterThan(ahead.database().backend().consistentIndex() + 10);
        write(leader, 3 * SECOND); // the peers ask how far it is

        follower.kill(true);
        follower.disk().faults(_ -> null);
        leader.kill(false);
        script.start(follower);

        script.until("its vote elects a leader", script.member(follower).health()::isReady);
        assertThat(script.deaths).isEmpty();
        script.start(leader);
        script.converged();
    }

    @Test
    void aMemberThatStopsWhileApplyIsAheadKeepsAllInItsDatabase() throws Exception {
        slow(follower, SLOW);
        script.puts(follower, "k", 5);
        LocalMember stopped = script.member(follower);
        long applied = stopped.published().appliedIndex();
        assertThat(stopped.applying().durableIndex()).isLessThan(applied);

        follower.stop();

        assertThat(stopped.database().backend().consistentIndex()).isEqualTo(applied);
    }

    @Test
    void whatWaitsForAStalledDiskIsBoundedAndTheOthersGoOn() {
        slow(follower, SLOW);
        delay(follower, LOG, 600 * SECOND);
        String value = "x".repeat(1 << 20);
        long bound = MemberLimits.DEFAULT.logBytes() >> 20;
        long before = script.member(follower).raft().committed();

        for (int put = 0; put < bound + 8; put++) script.put(leader, "k", value);

        assertThat(script.member(follower).raft().committed() - before).isBetween(1L, bound + 2);
    }

    @Test
    void aLeaderWhoseLogStallsLeavesOfficeShedsItsClientsAndComesBack() {
        slow(leader, 2 * MILLI);
        stallAndRecover(LOG);
    }

    @Test
    void aLeaderWhoseDatabaseStallsLeavesOfficeShedsItsClientsAndComesBack() {
        stallAndRecover(DATABASE);
    }

    private void stallAndRecover(String file) {
        delay(leader, file, 40 * SECOND);
        LocalMember stalled = script.member(leader);
        write(follower, 5 * SECOND);

        assertThat(script.leader()).isNotEqualTo(leader);
        assertThat(script.api.tryPut(leader, "k", "v"))
                .isInstanceOf(Answer.Failed.class)
                .asString()
                .contains("UNAVAILABLE", "the disk of this member has stalled");
        assertThat(stalled.health().isDiskDead()).isFalse();
        assertThat(script.core.actions(leader)).containsExactlyInAnyOrder("shed-clients", "hand-over");
        leader.disk().faults(_ -> null);
        script.until("it is given up", stalled.health()::isDiskDead);

        script.until("the disk works", () -> !stalled.health().isDiskStalled());
        script.put(leader, "k", "back");
        script.converged();
    }

    @Test
    void aPausedProcessIsNotTakenForAStalledDisk() {
        slow(follower, SLOW);
        delay(follower, LOG, 11 * SECOND);
        script.put(leader, "k", "v");
        script.run(SECOND / 2);
        follower.disk().faults(_ -> null);
        follower.pause(10 * SECOND);

        for (int step = 0; step < 150; step++) {
            script.run(SECOND / 10);
            assertThat(script.member(follower).health().isDiskStalled()).isFalse();
        }
    }

    /** Slows all syncs of a host, and writes until its member has noticed. */
    private void slow(Host host, long nanos) {
        delay(host, "/", nanos);
        for (int put = 0; !script.member(host).agents().logIsAside(); put++) {
            assertThat(put).as("writes until the log leaves the core").isLessThan(20);
            script.put(host, "k", "v");
        }
    }

    /** Twenty puts a second, whatever becomes of them. */
    private void write(Host host, long nanos) {
        for (long done = 0; done < nanos; done += 50 * MILLI) {
            script.api.sendPut(host, "k", "v", SECOND);
            script.run(50 * MILLI);
        }
    }

    private long nanosOf(Runnable request) {
        long began = script.world.now();
        request.run();
        return script.world.now() - began;
    }
}
