package io.binnacle.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class StandbyPlanTest {
    private final StandbyPlan plan = new StandbyPlan("far", List.of("http://far:2380"), 1);

    private static ClusterStatus clusterOf(String version) {
        var report = new MemberReport(MemberReport.Server.ETCD, version, null, true, 1, 9, 9, 1, 1, 0, 0, false, null);
        var voter = new MemberStatus(
                1, "m1", MemberStatus.Role.VOTER, List.of(), "", MemberStatus.State.HEALTHY, "", report, null, null);
        return new ClusterStatus(Instant.EPOCH, 7, true, List.of(voter), List.of(), List.of(), List.of());
    }

    @ParameterizedTest
    @CsvSource({"3.5.0, 1", "3.5.21, 1", "3.5.33, 0", "3.6.5, 1", "3.7.0-rc.0, 1", "3.7.5, 0"})
    void anOldPatchReleaseGetsAWarningButNoRefusal(String version, int warnings) {
        assertThat(plan.obstacle(clusterOf(version))).isNull();
        assertThat(plan.warnings(clusterOf(version))).hasSize(warnings);
    }

    @ParameterizedTest
    @ValueSource(strings = {"3.4.37", "3.8.0", "4.0.0"})
    void aReleaseThatCannotShareItsLogIsRefused(String version) {
        assertThat(plan.obstacle(clusterOf(version))).contains("m1 runs", version);
    }
}
