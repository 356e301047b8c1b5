package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.consensus.ConsensusProbe;
import io.binnacle.member.replication.raftlog.KeptLog;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.mvcc.KvExecutor;
import io.binnacle.sim.world.Bounds;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A snapshot, and the entries that follow it, fit the log and the memory of its sender and its receiver. */
class KeptLogTest {

    private final Script script = Script.strict(Seed.value());

    @Test
    void oneSnapshotIsEnoughHoweverMuchIsWrittenWhileItIsOnItsWay() throws Exception {
        script.keepLog(50, 20, 40_000);
        script.found(3, host -> host.logConfig = new WalConfig(8192, 1024));
        Host leader = script.leader();
        Host away = leaveBehind();

        startAndHoldSnapshot(away);
        script.world.after(20 * SECOND, script.net.overrides::releaseSnapshots);
        for (int second = 0; second < 60 && script.core.applied(away) < script.core.applied(leader); second++) {
            write(leader, 10);
            script.run(900 * MILLI);
        }
        assertEqual();

        assertThat(Check.present(away.life()).snapshotsInstalled())
                .as("snapshots taken")
                .isEqualTo(1);
        assertThat(script.net.snapshots()).isEqualTo(1);
    }

    @Test
    void aTransferThatTheLogOutgrowsIsAbortedAndRepeated() throws Exception {
        script.found(3, host -> host.bounds = Bounds.of(1 << 20, 10_000, 1 << 30));
        Host leader = script.leader();
        Host away = leaveBehind();

        SnapshotSource slow = startAndHoldSnapshot(away);

        int batchesPerDatabase = (int) (slow.length() / 2000);
        write(leader, batchesPerDatabase);
        slow.read(0, ByteBuffer.allocate(100)); // still within the limit

        write(leader, batchesPerDatabase + 10);

        assertThatThrownBy(() -> slow.read(100, ByteBuffer.allocate(100)))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("exceeded the size of a new snapshot");
        script.net.overrides.releaseSnapshots();
        assertEqual();
        assertThat(Check.present(away.life()).snapshotsInstalled()).isEqualTo(1);
    }

    @Test
    void aTransferEndsWithTheTermOfItsSender() throws Exception {
        Host leader = script.found(3);
        Host away = leaveBehind();
        SnapshotSource slow = startAndHoldSnapshot(away);

        script.lead(script.others(leader, away).getFirst());
        script.run(SECOND);

        assertThatThrownBy(() -> slow.read(0, ByteBuffer.allocate(100))).hasMessageContaining("the term has ended");
    }

    @Test
    void aMemberThatLoadsForLongStoresAllEntriesAndKeepsOnlyThoseThatFitItsMemory() throws Exception {
        script.keepLog(50, 20, 40_000);
        Host leader = script.found(3);
        Host away = leaveBehind();
        startAndHoldSnapshot(away);
        script.core.stall(away, "apply", 20 * SECOND);
        script.net.overrides.releaseSnapshots();
        script.run(SECOND);

        write(leader, 60);

        script.core.awaitMatch(script.id(away));
        assertThat(script.core.applied(away)).isLessThan(script.core.applied(leader) - 600);
        assertThat(ConsensusProbe.logBytesInMemory(script.member(away))).isBetween(30_000L, 40_000L);
        script.run(20 * SECOND);
        assertEqual();
    }

    @Test
    void entriesStayInMemoryOnlyWhileAFollowerLacksThem() throws Exception {
        script.keepLog(10_000, 5000, 256 << 20);
        Host leader = script.found(3);
        List<Host> followers = script.others(leader);
        Host away = followers.getFirst();
        Host other = followers.getLast();
        exceedSpareBytes(leader);
        assertThat(script.running()).allMatch(host -> bytesInMemory(host) <= KeptLog.SPARE_BYTES);

        away.kill(false);
        exceedSpareBytes(leader);
        assertThat(bytesInMemory(leader)).isGreaterThan(KeptLog.SPARE_BYTES);
        assertThat(bytesInMemory(other)).isLessThanOrEqualTo(KeptLog.SPARE_BYTES);

        // The next leader reads them back from its disk.
        leader.kill(false);
        script.start(away);
        assertThat(script.leader()).isSameAs(other);
        assertEqual();

        assertThat(script.net.snapshots()).isZero();
    }

    @Test
    void aFollowerThatWasAwayForLongTakesASnapshotWhileItsReadersFinishOnWhatTheyHold() throws Exception {
        script.found(3);
        Host away = script.follower();
        script.core.putAll(away, 10, "v");
        script.core.settle();
        Published held = script.member(away).database().hold();
        script.isolate(away, true);

        Host leader = script.leader();
        for (int round = 0; round < 30; round++) script.core.putAll(leader, 10, "r" + round);
        script.net.heal();
        script.until("it has caught up", () -> script.core.applied(away) >= script.core.applied(leader));
        script.core.settle();

        assertThat(script.net.snapshots()).isPositive();
        assertThat(Check.present(away.life()).snapshotsInstalled()).isPositive();
        assertEqual();
        assertThat(script.core.value(away, "k3")).isEqualTo("r29-3");
        var pair = KvExecutor.pair(held.kv(), Bytes.utf8("k3"), held.kv().revision());
        assertThat(Check.present(pair).value().toUtf8()).isEqualTo("v-3");
        held.kv().release();

        script.core.putAll(away, 10, "v"); // and it continues from there
        script.core.settle();
        script.core.powerCycle(away);
        assertEqual();
    }

    /** The attributes that the member publishes may come back to it only as part of the database it receives. */
    @Test
    void aMemberThatWasAwayForLongServesAsSoonAsItHasTheDatabase() throws Exception {
        script.found(3);
        for (int round = 0; round < 30; round++) {
            Host away = script.follower();
            away.kill(false);
            for (int at = 0; at < 20; at++) script.core.putAll(script.leader(), 10, "r" + round);
            script.run(31 * SECOND); // outlasts retention of the previous round's log
            script.core.putAll(script.leader(), 10, "last");
            long beganNanos = script.world.now();
            script.start(away);

            script.awaitReady(away);

            assertThat(script.world.now() - beganNanos)
                    .as("seed %d, round %d", Seed.value(), round)
                    .isLessThan(script.member(away).setup().timing().requestTimeoutNanos() / 2);
        }
        assertThat(script.net.snapshots()).isGreaterThan(10);
    }

    @Test
    void aFollowerIsFedFromTheLogsFilesWhereMemoryHasNoMoreOfIt() throws Exception {
        script.keepLog(100_000, 50_000, 4_000);
        script.found(3);
        Host away = script.follower();
        away.kill(false);

        Host leader = script.leader();
        for (int round = 0; round < 20; round++) script.core.putAll(leader, 20, "-".repeat(100) + round);
        script.start(away);
        script.core.settle();

        assertThat(script.net.snapshots()).isZero();
        assertEqual();
    }

    /** Waits until all have settled, and compares their keys and members. */
    private void assertEqual() {
        script.core.settle();
        List<Host> hosts = script.running();
        assertThat(hosts).map(script.core::hash).containsOnly(script.core.hash(hosts.getFirst()));
        assertThat(hosts).map(script::members).allMatch(script.members(hosts.getFirst())::equals);
    }

    /** Kills a follower, and writes until it needs a snapshot. */
    private Host leaveBehind() {
        Host away = script.follower();
        away.kill(false);
        write(script.leader(), 30);
        return away;
    }

    private SnapshotSource startAndHoldSnapshot(Host away) {
        List<SnapshotSource> held = script.net.overrides.holdSnapshots();
        script.start(away);
        script.until("a transfer", () -> !held.isEmpty());
        return held.getFirst();
    }

    private void exceedSpareBytes(Host leader) {
        write(leader, 150);
        // Entries go when a later one is applied, once the leader has heard from its followers.
        for (int last = 0; last < 2; last++) {
            write(leader, 1);
            script.core.settle();
            script.run(500 * MILLI);
        }
    }

    private long bytesInMemory(Host host) {
        return ConsensusProbe.logBytesInMemory(script.member(host));
    }

    private void write(Host through, int batches) {
        for (int batch = 0; batch < batches; batch++) script.core.putAll(through, 10, "-".repeat(198));
    }

    @ParameterizedTest
    @CsvSource({"100, true", "1000000, false"})
    void aFollowerReopensOnTheSnapshotOnlyIfTwoIndexesDoNotFit(long indexBytes, boolean reopens) throws Exception {
        script.keepLog(50, 20, 40_000);
        script.found(3, host -> host.bounds = Bounds.of(1 << 20, 1 << 30, indexBytes));
        Host leader = script.leader();
        Host away = script.follower();
        script.core.putAll(leader, 10, "before");
        script.core.settle();
        away.stop();
        write(leader, 30);

        script.start(away);
        Life started = away.life();
        script.until("it has caught up", () -> away.isUp() && script.core.applied(away) >= script.core.applied(leader));
        assertEqual();

        assertThat(away.life() != started).as("opened again").isEqualTo(reopens);
        assertThat(script.net.snapshots()).isEqualTo(1);
    }
}
