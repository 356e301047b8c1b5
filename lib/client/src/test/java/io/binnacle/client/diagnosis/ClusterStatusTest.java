package io.binnacle.client.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.status.Certificate;
import io.binnacle.client.diagnosis.ClusterStatus.Alarm;
import io.binnacle.client.diagnosis.MemberReport.Server;
import io.binnacle.client.diagnosis.MemberStatus.Role;
import io.binnacle.client.diagnosis.MemberStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterStatusTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    private static MemberReport sample(long leader, long committed, long applied) {
        return new MemberReport(
                Server.ETCD, "3.7.4", null, leader != 0, leader, committed, applied, 10, 10, 100, 0, false, null);
    }

    private static MemberStatus voter(long id, State state, MemberReport sample) {
        return new MemberStatus(id, "m" + id, Role.VOTER, List.of(), "", state, "", sample, null, null);
    }

    private static ClusterStatus cluster(MemberStatus... members) {
        return new ClusterStatus(NOW, 7, true, List.of(members), List.of(), List.of(), List.of());
    }

    private static ClusterStatus loneMember(List<Alarm> alarms, List<Certificate> certificates) {
        List<MemberStatus> members = List.of(voter(1, State.HEALTHY, sample(1, 9, 9)));
        return new ClusterStatus(NOW, 7, true, members, alarms, certificates, List.of());
    }

    @ParameterizedTest
    @CsvSource({
        "HEALTHY, 0, HEALTHY",
        "HEALTHY HEALTHY, 0, HEALTHY",
        "HEALTHY HEALTHY HEALTHY, 1, HEALTHY",
        "HEALTHY HEALTHY HEALTHY HEALTHY, 1, HEALTHY",
        "HEALTHY HEALTHY HEALTHY HEALTHY HEALTHY, 2, HEALTHY",
        "HEALTHY HEALTHY HEALTHY HEALTHY STALLED, 1, DEGRADED",
        "HEALTHY HEALTHY HEALTHY UNSTARTED, 0, DEGRADED",
        "HEALTHY HEALTHY LEADERLESS, 0, DEGRADED",
        "HEALTHY UNREACHABLE UNREACHABLE, 0, DEGRADED", // the others are hidden from the observer, not down
        "LEADERLESS UNREACHABLE UNREACHABLE, 0, CRITICAL",
        "STALLED STALLED STALLED, 0, CRITICAL",
        "UNCHECKED UNCHECKED LEADERLESS, 0, UNKNOWN",
        "UNREACHABLE, 0, UNKNOWN"
    })
    void theVotersDecideToleranceAndVerdictAndALearnerAddsNothing(String states, int tolerance, ClusterHealth verdict) {
        List<MemberStatus> members = new ArrayList<>();
        for (String state : states.split(" ", -1)) {
            members.add(voter(members.size() + 1, State.valueOf(state), sample(1, 9, 9)));
        }
        members.add(new MemberStatus(
                99, "learner", Role.LEARNER, List.of(), "", State.HEALTHY, "", sample(1, 9, 9), null, null));
        ClusterStatus status = cluster(members.toArray(MemberStatus[]::new));

        assertThat(status.tolerance()).hasValue(tolerance);
        assertThat(status.verdict()).isEqualTo(verdict);
    }

    @Test
    void recoveryIsAdvisedOnlyOnceAMemberHasLostItsLeader() {
        MemberStatus slow = voter(1, State.STALLED, sample(1, 9, 9));
        MemberStatus leaderless = voter(2, State.LEADERLESS, sample(0, 9, 9));

        assertThat(cluster(slow).findings().toString())
                .contains("--command-timeout")
                .doesNotContain("recover");
        assertThat(cluster(slow, leaderless).findings().toString()).contains("binnacle recover");
    }

    @Test
    void theLongestLogNamesTheLeaderAndMeasuresTheLag() {
        MemberStatus deposed = voter(1, State.STALLED, sample(1, 100, 90));
        MemberStatus follower = voter(3, State.HEALTHY, sample(2, 6000, 1000));
        ClusterStatus status = cluster(deposed, voter(2, State.HEALTHY, sample(2, 6000, 6000)), follower);

        assertThat(status.leader()).isEqualTo(2);
        assertThat(status.lag(follower)).hasValue(5000);
        assertThat(status.findings())
                .extracting(HealthFinding::text)
                .containsExactly("m1 has a leader, but committed nothing in time", "m1 is 5910 entries behind");
    }

    @Test
    void twoLeadersThatBothCommitAreCritical() {
        ClusterStatus status =
                cluster(voter(1, State.HEALTHY, sample(1, 5, 5)), voter(2, State.HEALTHY, sample(2, 50, 50)));

        assertThat(status.verdict()).isEqualTo(ClusterHealth.CRITICAL);
        assertThat(status.findings().getFirst().text()).startsWith("m1 and m2 each lead");
    }

    @ParameterizedTest
    @CsvSource({
        "ETCD, 90, 10, 100, DEGRADED",
        "ETCD, 89, 89, 100, HEALTHY",
        "BINNACLE, 120, 89, 100, HEALTHY",
        "BINNACLE, 90, 90, 100, DEGRADED",
        "UNKNOWN, 90, 10, 100, DEGRADED",
        "ETCD, 90, 90, 0, HEALTHY"
    })
    void spaceIsCountedAsEachServerCountsIt(Server server, long file, long inUse, long quota, ClusterHealth verdict) {
        MemberReport sample =
                new MemberReport(server, "3.7.4", null, true, 1, 9, 9, file, inUse, quota, 0, false, null);

        assertThat(cluster(voter(1, State.HEALTHY, sample)).verdict()).isEqualTo(verdict);
    }

    @Test
    void alarmsThatStopWritesComeFirstAndNameTheirMember() {
        List<Alarm> alarms = List.of(new Alarm(0, "9"), new Alarm(1, "NOSPACE"), new Alarm(0xab, "CORRUPT"));

        assertThat(loneMember(alarms, List.of()).findings())
                .map(finding -> finding.verdict() + " " + finding.text().split(":", -1)[0])
                .containsExactly("CRITICAL alarm NOSPACE on m1", "CRITICAL alarm CORRUPT on ab", "DEGRADED alarm 9");
    }

    @ParameterizedTest
    @CsvSource({
        "-335, 30, VALID",
        "-336, 29, EXPIRING",
        "-8, 2, VALID",
        "-9, 1, EXPIRING",
        "-9, -1, EXPIRED",
        "1, 9, EARLY"
    })
    void aCertificateIsAFindingUnlessItHasTimeLeft(long fromDay, long toDay, Certificate.Age age) {
        Certificate certificate = new Certificate(
                "CN=a", NOW.plus(Duration.ofDays(fromDay)), NOW.plus(Duration.ofDays(toDay)), List.of("m1"));

        assertThat(certificate.age(NOW)).isEqualTo(age);
        assertThat(loneMember(List.of(), List.of(certificate)).verdict())
                .isEqualTo(age == Certificate.Age.VALID ? ClusterHealth.HEALTHY : ClusterHealth.DEGRADED);
    }
}
