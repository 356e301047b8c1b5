package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Check;
import io.binnacle.member.state.commands.Membership.Downgrade;
import io.binnacle.member.state.commands.SemVer;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The cluster version rises with the lowest member version, and drops only on request. */
class VersionRulesTest {

    /** The lowest version is unknown while a member does not answer. An empty decision changes nothing. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # current | downgrade to | lowest | decision
                  |              | 3.7.4  | 3.7.0
                  |              | 3.6.16 | 3.6.0
                  |              |        | 3.0.0
        3.6.0     |              | 3.6.16 |
        3.6.0     |              |        |
        3.6.0     |              | 3.7.4  | 3.7.0
        3.7.0     |              | 3.7.4  |
        3.7.0     |              | 3.6.16 |
        3.7.0     | 3.6.0        | 3.7.4  | 3.6.0
        3.6.0     | 3.6.0        | 3.7.4  |
        3.6.0     | 3.6.0        | 3.6.16 |
        3.7.0     | 3.5.0        | 3.7.4  |
        3.7.0     | 3.6.0        |        |
        """)
    void theVersionRisesWithTheOldestMemberAndFallsByOneMinorOnRequest(
            @Nullable String current, @Nullable String target, @Nullable String lowest, @Nullable String decision) {
        Downgrade downgrade = new Downgrade(target != null, target == null ? "" : target);
        assertThat(VersionRules.clusterVersion(version(current), downgrade, version(lowest)))
                .isEqualTo(version(decision));
    }

    private static @Nullable SemVer version(@Nullable String text) {
        return text == null ? null : Check.present(SemVer.parse(text));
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
