package io.binnacle.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.raftpb.Entry;
import io.binnacle.api.raftpb.WalSnapshot;
import io.binnacle.base.Check;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.wal.WalContents;
import io.binnacle.wal.WalReading;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** The term that clients see after a restore. */
final class RestoredTermTest {
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @Test
    void aSecondRestoreOfTheSameDataPassesAClusterThatHasElectedEverSince() {
        long reached = RestoredTerm.after(5, NOW) + 3600 * 100;
        assertThat(RestoredTerm.after(5, NOW.plusSeconds(3600)))
                .as("the second term")
                .isGreaterThan(reached);
    }

    @Test
    void aClockThatIsBehindStillPassesTheKnownTerm() {
        long known = RestoredTerm.after(5, NOW);
        assertThat(RestoredTerm.after(known, Instant.EPOCH)).isGreaterThan(known + 100);
    }

    @Test
    void aMemberWakesUpInItsTermWithEntriesThatNoLeaderWrote() throws Exception {
        SimDisk disk = new SimDisk(new Random(1));
        Path wal = Path.of("/member/wal");
        Path snap = Path.of("/member/snap");
        disk.createDirectories(snap);
        new RestoredMember(InitialCluster.of("a=http://a:1,b=http://b:1", "token")).writeLog(disk, "b", 77, wal, snap);

        WalContents log = WalReading.readOnly(disk, wal, new WalSnapshot(0, 0, null), entry -> entry);
        assertThat(Check.present(log.state()).term()).as("the member's term").isEqualTo(77);
        assertThat(log.entries()).extracting(Entry::term).containsExactly(1L, 1L);
        assertThat(WalReading.newestSnapshot(disk, wal).term()).isOne();
    }
}
