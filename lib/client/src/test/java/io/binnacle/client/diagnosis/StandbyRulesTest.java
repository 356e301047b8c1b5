package io.binnacle.client.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.status.StandbyStatus;
import io.binnacle.client.diagnosis.MemberStatus.Role;
import io.binnacle.client.diagnosis.MemberStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StandbyRulesTest {
    private static MemberStatus member(long id, Role role, State state, long applied, @Nullable StandbyStatus own) {
        MemberReport report =
                new MemberReport(MemberReport.Server.ETCD, "3.7." + id, true, 1, applied, applied, id * id, 1, 4);
        return new MemberStatus(
                id,
                "m" + id,
                role,
                List.of(),
                "h:" + id,
                state,
                "",
                state == State.UNREACHABLE ? null : report,
                null,
                own);
    }

    /** One voter, and a standby that is far behind, has filled its quota and runs another version. */
    private static Checkup checkup(State voter, State standby, long lagSeconds) {
        var own = new StandbyStatus(
                Duration.ofSeconds(lagSeconds), StandbyStatus.Hashes.NONE, "/my data", "/wal", List.of());
        List<MemberStatus> members =
                List.of(member(1, Role.VOTER, voter, 99_000, null), member(2, Role.STANDBY, standby, 9, own));
        Instant now = Instant.parse("2030-01-01T00:01:00Z");
        return new Checkup(
                new ClusterStatus(now, 7, true, members, List.of(), List.of(), List.of()), null, List.of(), null);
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
