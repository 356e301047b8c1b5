package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Check;
import io.binnacle.member.state.commands.Membership.Downgrade;
import io.binnacle.member.state.commands.SemVer;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** The cluster version rises with the lowest member version, and drops only on request. */
class VersionRulesTest {

    private static final Downgrade NONE = new Downgrade(false, "");
    private static final Downgrade TO_36 = new Downgrade(true, "3.6.0");

    private static @Nullable String decided(@Nullable String current, Downgrade downgrade, @Nullable String lowest) {
        SemVer version = VersionRules.clusterVersion(
                current == null ? null : SemVer.parse(current),
                downgrade,
                lowest == null ? null : SemVer.parse(lowest));
        return version == null ? null : version.toString();
    }

    @Test
    void theFirstVersionIsThatOfTheOldestMember() {
        assertThat(decided(null, NONE, "3.7.4")).isEqualTo("3.7.0");
        assertThat(decided(null, NONE, "3.6.16")).isEqualTo("3.6.0");
    }

    @Test
    void theFirstVersionIsTheLowestOfAllWhileAMemberDoesNotAnswer() {
        assertThat(decided(null, NONE, null)).isEqualTo("3.0.0");
    }

    @Test
    void theClusterVersionRisesWhenTheLastOldMemberIsNewAndNotBefore() {
        assertThat(decided("3.6.0", NONE, "3.6.16")).isNull();
        assertThat(decided("3.6.0", NONE, null)).isNull();
        assertThat(decided("3.6.0", NONE, "3.7.4")).isEqualTo("3.7.0");
        assertThat(decided("3.7.0", NONE, "3.7.4")).isNull();
    }

    @Test
    void theClusterVersionNeverFallsUnasked() {
        assertThat(decided("3.7.0", NONE, "3.6.16")).isNull();
    }

    @Test
    void aDowngradeLowersItByOneMinorWhileAllMembersAreNew() {
        assertThat(decided("3.7.0", TO_36, "3.7.4")).isEqualTo("3.6.0");
        assertThat(decided("3.6.0", TO_36, "3.7.4")).isNull();
        assertThat(decided("3.6.0", TO_36, "3.6.16")).isNull();
        assertThat(decided("3.7.0", new Downgrade(true, "3.5.0"), "3.7.4")).isNull();
        assertThat(decided("3.7.0", TO_36, null)).isNull();
    }

    @Test
    void membersOfPatchReleasesThatRefuseLessAreToldWhichOneTheyNeed() {
        Map.of("3.4.44", "3.5.33", "3.5.32", "3.5.33", "3.6.13", "3.6.14", "3.7.0", "3.7.1")
                .forEach((server, needed) -> assertThat(VersionRules.patchNeeded(Check.present(SemVer.parse(server))))
                        .as(server)
                        .hasToString(needed));
        for (String server : new String[] {"3.5.33", "3.6.16", "3.7.1", "3.8.0"}) {
            assertThat(VersionRules.patchNeeded(Check.present(SemVer.parse(server))))
                    .as(server)
                    .isNull();
        }
    }
}
