package io.binnacle.cli.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.Certificate;
import io.binnacle.api.status.Space;
import io.binnacle.base.Release;
import io.binnacle.client.diagnosis.BackupStatus;
import io.binnacle.client.diagnosis.Checkup;
import io.binnacle.client.diagnosis.ClusterHealth;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.HealthFinding;
import io.binnacle.client.diagnosis.MemberReport;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.diagnosis.MemberStatus.Role;
import io.binnacle.client.diagnosis.MemberStatus.State;
import io.binnacle.client.status.StatusJson;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StatusFormatsTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");
    private static final Release RELEASE = new Release("1.2.3", "0123abc");
    private static final MemberReport SAMPLE = sample(null);
    private static final ClusterStatus STATUS = new ClusterStatus(
            NOW,
            0xc1,
            true,
            List.of(
                    new MemberStatus(-1, "a", Role.VOTER, List.of(), "a:1", State.HEALTHY, "", SAMPLE, null, null),
                    new MemberStatus(
                            0xb,
                            "b\u001b",
                            Role.LEARNER,
                            List.of(),
                            "b:1",
                            State.UNREACHABLE,
                            "timed out",
                            null,
                            null,
                            null)),
            List.of(new ClusterStatus.Alarm(0, "7")),
            List.of(new Certificate("CN=a", Instant.EPOCH, Instant.parse("2031-01-01T00:00:00Z"), List.of("a", "b"))),
            List.of());

    private static MemberReport sample(@Nullable AutopilotStatus autopilot) {
        return new MemberReport(
                MemberReport.Server.BINNACLE, "3.7.4", RELEASE, true, -1, 9, 7, 900, 250, 1000, 0, false, autopilot);
    }

    @Test
    void theTableShowsEverythingAndQuotesControlCharacters() {
        assertThat(StatusText.of(STATUS)).isEqualTo("""
            The cluster is degraded. Voters serving: 1 of 1, and none may fail.
            ┌─────────┬──────────┬─────────┬─────────────┬────────────────┬─────┬───────────────────────┬───────────┐
            │ MEMBER  │ ENDPOINT │  ROLE   │    STATE    │     SERVER     │ LAG │         SPACE         │ DISK FREE │
            ├─────────┼──────────┼─────────┼─────────────┼────────────────┼─────┼───────────────────────┼───────────┤
            │       a │      a:1 │  leader │     healthy │ Binnacle 1.2.3 │   2 │ 250 B of 1.0 kB (25%) │           │
            │ "b\\x1b" │      b:1 │ learner │ unreachable │                │     │                       │           │
            └─────────┴──────────┴─────────┴─────────────┴────────────────┴─────┴───────────────────────┴───────────┘
            ┌─────────────┬─────────┬──────────────────────┬───────────┐
            │ CERTIFICATE │ HELD BY │       EXPIRES        │ DAYS LEFT │
            ├─────────────┼─────────┼──────────────────────┼───────────┤
            │        CN=a │       a │ 2031-01-01T00:00:00Z │       365 │
            │             │       b │                      │           │
            └─────────────┴─────────┴──────────────────────┴───────────┘
            degraded: alarm 7
            degraded: "b\\x1b does not answer at b:1: timed out. \
            Start it, and read its log. Replace it only if it is lost"
            """);
    }

    @Test
    void bothFormatsListWhatTheAutopilotsDid() {
        var taken = new AutopilotStatus.Taken(NOW.plusMillis(5), "hand-over", "slow");
        MemberReport acted = sample(new AutopilotStatus("self", Duration.ofMinutes(5), List.of(taken), Space.UNKNOWN));
        List<MemberStatus> members =
                List.of(new MemberStatus(-1, "a", Role.VOTER, List.of(), "a:1", State.HEALTHY, "", acted, null, null));
        ClusterStatus status = new ClusterStatus(NOW, 0xc1, true, members, List.of(), List.of(), List.of());

        assertThat(StatusText.of(status)).contains("│ 2030-01-01T00:00:00Z │      a │ hand-over │   slow │");
        assertThat(StatusJson.of(status, status.findings())).contains("""
            "autopilot":{"mode":"self","patienceSeconds":300,\
            "actions":[{"time":"2030-01-01T00:00:00.005Z","action":"hand-over","reason":"slow"}],\
            """);
    }

    @Test
    void theDoctorLeavesNoCureToPasteThatHasControlCharacters() {
        var finding = new HealthFinding(ClusterHealth.DEGRADED, "member", "down", "binnacle member replace 'b\u001b'");

        assertThat(DoctorText.of(new Checkup(STATUS, null, List.of(), null, null), List.of(finding)))
                .contains("    # \"binnacle member replace 'b\\x1b'\"\n");
    }

    @Test
    void theDoctorGivesEachCure() {
        List<Space.Prefix> prefixes = List.of(new Space.Prefix("/a/", 2, 200, 0, false));
        Checkup checkup = new Checkup(STATUS, null, prefixes, new BackupStatus("c:1", Duration.ofMinutes(3), ""), null);

        assertThat(DoctorText.of(checkup, checkup.findings())).isEqualTo("""
            The cluster is degraded. Voters serving: 1 of 1, and none may fail.

            degraded: alarm 7
                etcdctl alarm disarm

            degraded: "b\\x1b does not answer at b:1: timed out. \
            Start it, and read its log. Replace it only if it is lost"
                binnacle member replace b

            note: no voter may fail: it takes three to outlive one. Add members
                binnacle member replace NEW_NAME --peer-urls=URL

            note: a could give back 650 B of its file
                etcdctl --endpoints=a:1 defrag

            space         250 B of 1.0 kB (25%)
            largest       /a/ 200 B
            lag           a 2
            versions      Binnacle 1.2.3 (commit 0123abc)
            certificates  the first to expire is CN=a, at 2031-01-01T00:00:00Z
            backup        3 minutes old
            """);
        assertThat(StatusJson.of(checkup, checkup.findings())).endsWith("""
            "trend":null,"prefixes":[{"name":"/a/","keys":2,"bytes":200,"refused":false}],\
            "hashes":null,"backup":{"source":"c:1","ageSeconds":180,"problem":""}}\
            """);
    }

    @Test
    void theJsonKeepsItsFields() {
        assertThat(StatusJson.of(STATUS, STATUS.findings())).isEqualTo("""
            {"verdict":"degraded","time":"2030-01-01T00:00:00Z","clusterId":"c1","leader":"ffffffffffffffff",\
            "voters":1,"healthyVoters":1,"tolerance":0,"members":[\
            {"id":"ffffffffffffffff","name":"a","endpoint":"a:1","learner":false,"state":"healthy","error":"",\
            "server":"binnacle","version":"3.7.4","committedIndex":9,"appliedIndex":7,"lag":2,\
            "fileBytes":900,"inUseBytes":250,"chargedBytes":250,"quotaBytes":1000,\
            "release":"1.2.3","commit":"0123abc"},\
            {"id":"b","name":"b\\u001b","endpoint":"b:1","learner":true,"state":"unreachable","error":"timed out"}],\
            "alarms":[{"type":"7","member":null}],\
            "certificates":[{"subject":"CN=a","notBefore":"1970-01-01T00:00:00Z","notAfter":"2031-01-01T00:00:00Z",\
            "state":"valid","holders":["a","b"]}],\
            "findings":[{"verdict":"degraded","text":"alarm 7","check":"alarm","cure":["etcdctl alarm disarm"]},\
            {"verdict":"degraded","text":"b\\u001b does not answer at b:1: timed out. \
            Start it, and read its log. Replace it only if it is lost","check":"member",\
            "cure":["binnacle member replace b"]}]}\
            """);
    }
}
