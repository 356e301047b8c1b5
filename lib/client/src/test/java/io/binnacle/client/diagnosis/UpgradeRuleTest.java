package io.binnacle.client.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Release;
import io.binnacle.client.diagnosis.MemberReport.Server;
import io.binnacle.client.diagnosis.MemberStatus.Role;
import io.binnacle.client.diagnosis.MemberStatus.State;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UpgradeRuleTest {
    private static final Release OLD = new Release("1.0.0", "aaaaaaa");
    private static final Release NEW = new Release("1.0.0", "bbbbbbb");

    private final List<MemberStatus> members = new ArrayList<>();

    private void add(Role role, Server server, String version, @Nullable Release release) {
        long id = members.size() + 1L;
        var sample = new MemberReport(server, version, release, true, 1, 9, 9, 1, 1, 0, 0, false, null);
        members.add(new MemberStatus(id, "m" + id, role, List.of(), "", State.HEALTHY, "", sample, null, null));
    }

    private List<String> notes() {
        return findings().map(HealthFinding::text).toList();
    }

    private Stream<HealthFinding> findings() {
        ClusterStatus status = new ClusterStatus(Instant.EPOCH, 7, true, members, List.of(), List.of(), List.of());
        assertThat(status.verdict()).isEqualTo(ClusterHealth.HEALTHY);
        return status.findings().stream().filter(each -> each.check().equals("version"));
    }

    @Test
    void aHalfDoneUpgradeNamesEachMembersBuild() {
        add(Role.VOTER, Server.BINNACLE, "3.7.5", NEW);
        add(Role.VOTER, Server.BINNACLE, "3.7.5", NEW);
        assertThat(notes()).isEmpty();

        add(Role.STANDBY, Server.BINNACLE, "3.7.5", OLD);
        assertThat(notes()).containsExactly("""
            the members run different releases: \
            Binnacle 1.0.0 (commit aaaaaaa) on m3; Binnacle 1.0.0 (commit bbbbbbb) on m1, m2. \
            Finish the upgrade, one member at a time\
            """);
    }

    @Test
    void theTakeOverIsCheckedOnlyWhileEtcdRemains() {
        add(Role.VOTER, Server.BINNACLE, "3.7.5", OLD);
        add(Role.VOTER, Server.BINNACLE, "3.7.5", NEW);
        assertThat(findings().map(HealthFinding::cure)).containsExactly(List.of());

        add(Role.VOTER, Server.ETCD, "3.7.5", null);
        assertThat(findings().map(HealthFinding::cure)).containsExactly(List.of("binnacle check takeover"));
    }

    @Test
    void aStandbyBesideEtcdIsNoUpgrade() {
        add(Role.VOTER, Server.ETCD, "3.6.14", null);
        add(Role.STANDBY, Server.BINNACLE, "3.7.5", NEW);

        assertThat(notes()).isEmpty();
    }

    @Test
    void aMemberWithoutMetricsDiffersOnlyByItsVersionOfEtcd() {
        add(Role.VOTER, Server.BINNACLE, "3.7.5", NEW);
        add(Role.VOTER, Server.UNKNOWN, "3.7.5", null);
        assertThat(notes()).isEmpty();

        add(Role.VOTER, Server.UNKNOWN, "3.6.14", null);
        assertThat(notes()).singleElement().asString().contains("3.6.14 on m3").doesNotContain("m2");
    }
}
