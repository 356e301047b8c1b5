package io.binnacle.client.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.status.StandbyStatus;
import io.binnacle.client.diagnosis.MemberReport.Server;
import io.binnacle.client.diagnosis.MemberStatus.Role;
import io.binnacle.client.diagnosis.MemberStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StandbyRulesTest {
    private static final long QUOTA_BYTES = 1_000_000_000;
    private static final Instant NOW = Instant.parse("2030-01-01T00:01:00Z");

    private Server voterServer = Server.ETCD;
    private Set<Long> receivers = Set.of();
    private long standbyQuotaBytes = QUOTA_BYTES;
    private long standbyBytes = 1000;
    private long freeBytes = 100 * QUOTA_BYTES;
    private long indexPercent;
    private List<String> lowLimits = List.of();

    private MemberStatus member(long id, State state, MemberReport report, @Nullable StandbyStatus own) {
        var metrics = new MemberMetrics(
                NOW,
                0,
                new MemberMetrics.Timing(0, 0),
                false,
                false,
                false,
                false,
                false,
                0,
                own == null ? 0 : indexPercent,
                0,
                Set.of(),
                own == null ? receivers : Set.of(),
                List.of(),
                own == null ? null : new MemberMetrics.Volume(freeBytes, 100 * QUOTA_BYTES),
                false,
                0,
                new MemberMetrics.Pages(false, 0));
        boolean answers = state != State.UNREACHABLE;
        Role role = own == null ? Role.VOTER : Role.STANDBY;
        return new MemberStatus(
                id,
                "m" + id,
                role,
                List.of(),
                "h:" + id,
                state,
                "",
                answers ? report : null,
                answers ? metrics : null,
                own);
    }

    /** One voter, and a standby that is far behind and runs another version. */
    private Checkup checkup(State voter, State standby, long lagSeconds) {
        var own = new StandbyStatus(
                Duration.ofSeconds(lagSeconds),
                StandbyStatus.Hashes.NONE,
                "",
                lowLimits,
                "/my data",
                "/wal",
                List.of());
        var ofVoter = new MemberReport(
                voterServer, "3.7.1", null, true, 1, 99_000, 99_000, 1000, 1000, QUOTA_BYTES, 0, false, null);
        var ofStandby = new MemberReport(
                Server.BINNACLE,
                "3.7.2",
                null,
                true,
                1,
                9,
                9,
                standbyBytes,
                standbyBytes,
                standbyQuotaBytes,
                0,
                false,
                null);
        List<MemberStatus> members = List.of(member(1, voter, ofVoter, null), member(2, standby, ofStandby, own));
        return new Checkup(
                new ClusterStatus(NOW, 7, true, members, List.of(), List.of(), List.of()), null, List.of(), null, null);
    }

    @ParameterizedTest
    @EnumSource
    void aTransferDegradesEtcdButNotBinnacle(State state) {
        receivers = Set.of(2L);
        HealthFinding first = checkup(State.HEALTHY, state, 60).findings().getFirst();
        assertThat(first.verdict()).isEqualTo(ClusterHealth.DEGRADED);
        assertThat(first.cure()).containsExactly("binnacle member remove-standby m2");

        voterServer = Server.BINNACLE;
        assertThat(checkup(State.HEALTHY, state, 60).verdict()).isEqualTo(ClusterHealth.HEALTHY);
    }

    @Test
    void whatWouldSpoilATakeOverIsSaidBeforeItAndAtIt() {
        standbyQuotaBytes = QUOTA_BYTES / 2;
        standbyBytes = QUOTA_BYTES / 2;
        freeBytes = QUOTA_BYTES;
        indexPercent = 85;
        lowLimits = List.of("--max-txn-ops");
        String[] advice = {"--quota-backend-bytes", "memory limit", "needs about 1.1 GB", "--max-txn-ops"};

        Checkup before = checkup(State.HEALTHY, State.HEALTHY, 1);
        assertThat(before.verdict()).isEqualTo(ClusterHealth.HEALTHY);
        assertThat(before.findings().toString()).contains(advice).contains("--quota-backend-bytes=1000000000");
        assertThat(checkup(State.UNREACHABLE, State.STALLED, 60)
                        .findings()
                        .getFirst()
                        .text())
                .contains(advice);
    }

    @ParameterizedTest
    @EnumSource
    void aStandbyInAnyStateIsOneNote(State state) {
        Checkup checkup = checkup(State.HEALTHY, state, 60);

        assertThat(checkup.verdict()).isEqualTo(ClusterHealth.HEALTHY);
        assertThat(checkup.findings()).extracting(HealthFinding::check).containsExactly("standby", "tolerance");
    }

    @Test
    void aStandbyThatIsAloneGetsTheWholeCommandAndItsCost() {
        HealthFinding first =
                checkup(State.UNREACHABLE, State.STALLED, 60).findings().getFirst();

        assertThat(first.text()).contains("Writes after 2030-01-01T00:00:00Z may be lost");
        assertThat(first.cure()).containsExactly("binnacle recover --data-dir='/my data' --wal-dir=/wal --lost=m1");
    }

    @Test
    void noVoterIsGivenUpWhileOneAnswersOrTheStandbyFollowsThem() {
        for (Checkup checkup :
                List.of(checkup(State.UNREACHABLE, State.HEALTHY, 1), checkup(State.LEADERLESS, State.STALLED, 60))) {
            assertThat(checkup.findings()).flatMap(HealthFinding::cure).noneMatch(cure -> cure.contains("--lost"));
        }
    }
}
