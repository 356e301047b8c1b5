package io.binnacle.client.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Space;
import io.binnacle.api.status.Space.Prefix;
import io.binnacle.client.diagnosis.MemberReport.Server;
import io.binnacle.client.diagnosis.MemberStatus.Role;
import io.binnacle.client.diagnosis.MemberStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckupTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final long MB = 1_000_000;

    /** A healthy etcd member that follows m1, with a quota of 1,000 MB. */
    private static final class Draft {
        final long id;
        State state = State.HEALTHY;
        boolean learner;
        String version = "3.7.4";
        long fileBytes = 100 * MB;
        long inUseBytes = 100 * MB;
        Instant time = NOW;
        MemberMetrics.Timing syncs = new MemberMetrics.Timing(1000, 1);
        boolean stalled;
        boolean mismatch;
        boolean outvoted;
        long keptBytes;
        MemberMetrics.Pages pages = new MemberMetrics.Pages(false, 0);
        long indexPercent;
        boolean memoryFull;
        boolean joinsNeedRoot;
        MemberMetrics.@Nullable Volume volume;
        Set<Long> peers = Set.of();

        @Nullable
        Space space;

        Draft(long id) {
            this.id = id;
        }

        MemberStatus status() {
            boolean silent = state == State.UNREACHABLE;
            MemberReport sample = new MemberReport(
                    Server.ETCD,
                    version,
                    null,
                    true,
                    1,
                    9,
                    9,
                    fileBytes,
                    inUseBytes,
                    1000 * MB,
                    70 + id,
                    memoryFull,
                    space == null ? null : new AutopilotStatus("self", Duration.ZERO, List.of(), space));
            MemberMetrics vitals = new MemberMetrics(
                    time,
                    keptBytes,
                    syncs,
                    stalled,
                    false,
                    mismatch,
                    outvoted,
                    false,
                    1,
                    indexPercent,
                    0,
                    peers,
                    Set.of(),
                    List.of(),
                    volume,
                    joinsNeedRoot,
                    0,
                    pages);
            return new MemberStatus(
                    id,
                    "m" + id,
                    Role.of(learner, false),
                    List.of(),
                    "h" + id + ":1",
                    state,
                    "",
                    silent ? null : sample,
                    silent ? null : vitals,
                    null);
        }
    }

    private final Draft m1 = new Draft(1);
    private final Draft m2 = new Draft(2);
    private final Draft m3 = new Draft(3);
    private final List<Prefix> prefixes = new ArrayList<>();
    private @Nullable ClusterStatus earlier;
    private @Nullable BackupStatus backup;

    private ClusterStatus status() {
        return new ClusterStatus(
                NOW, 7, true, List.of(m1.status(), m2.status(), m3.status()), List.of(), List.of(), List.of());
    }

    private List<String> findings() {
        return new Checkup(status(), earlier, prefixes, backup, null)
                .findings().stream()
                        .map(each -> each.verdict() + " " + each.check() + " " + each.cure())
                        .toList();
    }

    @Test
    void aVolumeThatIsNearlyFullDegradesTheClusterUnlessMuchIsLeft() {
        m1.volume = new MemberMetrics.Volume(800 * MB, 8000 * MB);
        m2.volume = new MemberMetrics.Volume(799 * MB, 8000 * MB);
        m3.volume = new MemberMetrics.Volume(3000 * MB, 1_000_000 * MB);

        assertThat(findings()).containsExactly("DEGRADED volume [binnacle leftovers --data-dir=DIRECTORY]");
    }

    @Test
    void aDifferenceIsReportedOnceAndNamesTheMemberThatKnowsItIsOutvoted() {
        m1.mismatch = true;
        m3.mismatch = true;
        assertThat(findings())
                .containsExactly(
                        "DEGRADED hashes [etcdctl endpoint hashkv --cluster --rev=71, binnacle member replace NAME]");

        m3.outvoted = true;
        assertThat(findings()).containsExactly("CRITICAL hashes [binnacle member replace m3]");
    }

    @Test
    void theDoctorsOwnComparisonBlamesAMemberOnlyAgainstAMajorityOfAllVoters() {
        m1.mismatch = true;
        Checkup checkup = new Checkup(status(), null, prefixes, null, null);
        List<List<String>> sides = List.of(List.of("m1"), List.of("m2", "m3"));

        assertThat(checkup.with(new HashCheck(7, sides, 3, "")).findings())
                .extracting(each -> each.verdict() + " " + each.cure())
                .containsExactly("CRITICAL [binnacle member replace m1]");
        assertThat(checkup.with(new HashCheck(7, sides, 5, "")).findings())
                .extracting(each -> each.verdict() + " " + each.cure())
                .containsExactly("CRITICAL []");
        assertThat(checkup.with(HashCheck.failed("no root")).findings()).isEqualTo(checkup.findings());
    }

    @Test
    void podsThatCannotBeReplacedByThemselvesAreReportedOnce() {
        m1.joinsNeedRoot = true;
        m2.joinsNeedRoot = true;

        assertThat(findings()).containsExactly("DEGRADED joins []");
    }

    @Test
    void anIndexThatIsNearlyFullDegradesTheCluster() {
        m1.indexPercent = 79;
        m2.indexPercent = 80;

        assertThat(findings()).containsExactly("DEGRADED index [etcdctl compaction --physical 71]");
    }

    @Test
    void aMemberThatRefusesPutsMakesTheClusterCritical() {
        m2.memoryFull = true;

        assertThat(findings()).containsExactly("CRITICAL index [etcdctl compaction --physical 71]");
    }

    @Test
    void aHealthyClusterHasNotEvenANote() {
        earlier = status();
        prefixes.add(new Prefix("/a/", 9, 90 * MB, 0, false));
        backup = new BackupStatus("b:1", Duration.ofMinutes(10), "");

        assertThat(findings()).isEmpty();
    }

    @Test
    void aSilentMemberIsToBeReplacedOnlyIfItsPeersMissItTooAndHaveAQuorum() {
        m3.state = State.UNREACHABLE;
        assertThat(findings()).containsExactly("DEGRADED member [binnacle member replace m3]", "DEGRADED tolerance []");

        m1.peers = Set.of(2L, 3L);
        assertThat(findings()).contains("DEGRADED member []");

        m1.state = State.LEADERLESS;
        m2.state = State.UNREACHABLE;
        assertThat(findings())
                .startsWith("CRITICAL quorum [binnacle recover --data-dir=DIRECTORY]")
                .noneMatch(each -> each.contains("replace"));
    }

    @Test
    void aLearnerThatWouldBeTheThirdVoterIsToBePromoted() {
        m3.learner = true;

        assertThat(findings()).startsWith("DEGRADED learner [etcdctl member promote 3]");
        assertThat(status().verdict()).isEqualTo(ClusterHealth.HEALTHY);
    }

    @ParameterizedTest
    @CsvSource({
        "4, 0.5, ''", // full in two hours, which four seconds cannot tell
        "2, 2, DEGRADED",
        "600, 10, DEGRADED",
        "600, 2, HEALTHY", // in three days
        "86400, 100, ''", // in eight
        "600, 0, ''",
        "600, -50, ''"
    })
    void aForecastReachesOnlyAsFarAsItsMeasurementAllows(long seconds, double grownMb, String verdict) {
        m2.time = NOW.minusSeconds(seconds);
        m2.fileBytes = m2.inUseBytes = (long) ((200 - grownMb) * MB);
        earlier = status();
        m2.time = NOW;
        m2.fileBytes = m2.inUseBytes = 200 * MB;

        assertThat(String.join("", findings()))
                .isEqualTo(
                        verdict.isEmpty()
                                ? ""
                                : verdict + " trend [etcdctl compaction --physical 71, etcdctl defrag --cluster]");
    }

    @Test
    void aMembersOwnTrendNeedsNoEarlierStatus() {
        m1.space = new Space(0, 100 * MB, Duration.ofHours(1), List.of());

        assertThat(new Checkup(status(), null, prefixes, null, null).trend())
                .hasValue(new QuotaTrend(100 * MB, Duration.ofHours(1), Duration.ofHours(9)));
    }

    @Test
    void aFullQuotaIsBlamedOnHistoryOrAPrefixWhoseNameStaysText() {
        m1.fileBytes = m1.inUseBytes = 950 * MB;
        prefixes.add(new Prefix("/a/", 9, 50 * MB, 0, false));
        assertThat(findings())
                .map(each -> each.substring(0, each.indexOf(" [")))
                .containsExactly("DEGRADED quota", "DEGRADED history");

        prefixes.addFirst(new Prefix("/$(it's)/", 9, 800 * MB, 0, false));
        assertThat(findings())
                .hasSize(2)
                .endsWith("DEGRADED prefix [etcdctl get --prefix --keys-only --limit=20 -- '/$(it'\\''s)/']");
    }

    @Test
    void aDiskIsJudgedByItsRecentSyncsAndASlowLeaderHandsOverToTheFastest() {
        m2.syncs = new MemberMetrics.Timing(1000, 2);
        earlier = status();
        m1.syncs = new MemberMetrics.Timing(1005, 3);
        assertThat(findings()).containsExactly("DEGRADED disk [etcdctl --endpoints=h1:1 move-leader 3]");

        m2.syncs = new MemberMetrics.Timing(1005, 4);
        m3.syncs = m1.syncs;
        assertThat(findings()).hasSize(3).containsOnly("DEGRADED disk []");
    }

    @Test
    void wasteVersionsAStalledDiskAndAnOldBackupAreFoundWorstFirst() {
        m1.fileBytes = 300 * MB;
        m2.version = "3.5.2";
        m3.stalled = true;
        backup = new BackupStatus("b:1", Duration.ofMinutes(11), "");

        assertThat(findings())
                .containsExactly(
                        "DEGRADED disk [binnacle member replace m3]",
                        "DEGRADED version []",
                        "DEGRADED backup [etcdctl snapshot save FILE]",
                        "HEALTHY version [binnacle check takeover]",
                        "HEALTHY fragmentation [etcdctl --endpoints=h1:1 defrag]");
    }

    @Test
    void aDamagedPageIsCriticalAndMissingChecksumsAreANoteWithTheirProgress() {
        m1.pages = new MemberMetrics.Pages(true, 0);
        m2.inUseBytes = 100 * MB;
        m2.fileBytes = 100 * MB;
        m2.pages = new MemberMetrics.Pages(false, 25 * MB);

        assertThat(findings()).containsExactly("CRITICAL damage []", "HEALTHY checksums []");
        assertThat(status().findings().getLast().text()).endsWith("75% done, 25 MB to go");
    }

    @Test
    void theFileThatARepairHasKeptIsWorthANote() {
        m2.keptBytes = MB;

        assertThat(findings())
                .containsExactly(
                        "HEALTHY damage [binnacle leftovers --data-dir=DIRECTORY --delete=member/snap/db.damaged]");
    }
}
