package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.member.log.KeptLog;
import io.binnacle.member.setup.MemberLimits;
import io.binnacle.member.transport.SnapshotSource;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.wal.WalConfig;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The leader's log retains the entries that follow a snapshot sent to a member. */
class KeptLogTest {

    private final SimGroup group = new SimGroup(Seed.value());

    @Test
    void oneSnapshotIsEnoughHoweverMuchIsWrittenWhileItIsOnItsWay() throws Exception {
        group.log = new WalConfig(8192, 1024);
        group.found(setup -> GroupTest.limited(setup, 50, 20, 40_000), "m1", "m2", "m3");
        SimGroup.Node leader = group.awaitLeader();
        SimGroup.Node away = group.follower();
        away.crash(false);
        write(leader, 30);

        group.network.snapshotsTake(TimeUnit.SECONDS.toNanos(20));
        away.start();
        for (int second = 0; second < 60 && away.applied() < leader.applied(); second++) {
            write(leader, 10);
            group.pass(900);
        }
        group.settle();

        assertThat(away.replaced).as("snapshots taken").isEqualTo(1);
        assertThat(group.network.snapshots()).isEqualTo(1);
        assertThat(away.hash()).isEqualTo(leader.hash());
    }

    @Test
    void aTransferThatTheLogOutgrowsIsAbortedAndRepeated() throws Exception {
        group.limits = new MemberLimits(StoreLimits.DEFAULT, 256, 1 << 20, 5000, 10_000);
        group.found("m1", "m2", "m3");
        SimGroup.Node leader = group.awaitLeader();
        SimGroup.Node away = group.follower();
        away.crash(false);
        write(leader, 30);
        List<SnapshotSource> transfers = new ArrayList<>();
        group.network.divertNextSnapshot(transfers::add);
        away.start();
        group.until("a transfer", () -> !transfers.isEmpty());

        try (SnapshotSource slow = transfers.getFirst()) {
            int batchesPerDatabase = (int) (slow.length() / 2000);
            write(leader, batchesPerDatabase);
            slow.read(0, ByteBuffer.allocate(100)); // still within the limit

            write(leader, batchesPerDatabase + 10);

            assertThatThrownBy(() -> slow.read(100, ByteBuffer.allocate(100)))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("exceeded the size of a new snapshot");
        }
        Check.present(group.network.port(leader.member().id()))
                .inbox()
                .snapshotSent(away.member().id(), false);
        group.settle();
        assertThat(away.replaced).isEqualTo(1);
        assertThat(away.hash()).isEqualTo(leader.hash());
    }

    @Test
    void entriesStayInMemoryOnlyWhileAFollowerLacksThem() throws Exception {
        group.found(setup -> GroupTest.limited(setup, 10_000, 5000, 256 << 20), "m1", "m2", "m3");
        SimGroup.Node leader = group.awaitLeader();
        List<SimGroup.Node> followers =
                group.running().stream().filter(node -> node != leader).toList();
        SimGroup.Node away = followers.getFirst();
        SimGroup.Node other = followers.getLast();
        exceedSpareBytes(leader);
        assertThat(group.running()).allMatch(node -> bytesInMemory(node) <= KeptLog.SPARE_BYTES);

        away.crash(false);
        exceedSpareBytes(leader);
        assertThat(bytesInMemory(leader)).isGreaterThan(KeptLog.SPARE_BYTES);
        assertThat(bytesInMemory(other)).isLessThanOrEqualTo(KeptLog.SPARE_BYTES);

        // The next leader reads them back from its disk.
        leader.crash(false);
        away.start();
        assertThat(group.awaitLeader()).isSameAs(other);
        group.settle();
        assertThat(away.hash()).isEqualTo(other.hash());
        assertThat(group.network.snapshots()).isZero();
    }

    private void exceedSpareBytes(SimGroup.Node leader) {
        write(leader, 150);
        // Entries go when a later one is applied, once the leader has heard from its followers.
        for (int last = 0; last < 2; last++) {
            write(leader, 1);
            group.settle();
            group.pass(500);
        }
    }

    private static long bytesInMemory(SimGroup.Node node) {
        return node.member().consensus().kept().bytesInMemory();
    }

    private void write(SimGroup.Node through, int batches) {
        for (int batch = 0; batch < batches; batch++) {
            List<SimGroup.Put> puts = new ArrayList<>();
            for (int at = 0; at < 10; at++) puts.add(through.put("k" + at, "-".repeat(200)));
            group.until("all puts answered", () -> puts.stream().allMatch(SimGroup.Put::done));
            assertThat(puts).allMatch(SimGroup.Put::succeeded);
        }
    }
}
