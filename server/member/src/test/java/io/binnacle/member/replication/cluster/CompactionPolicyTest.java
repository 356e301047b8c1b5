package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.text.GoNumbers.Malformed;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Retention settings are interpreted as in etcd. */
class CompactionPolicyTest {

    @Test
    void aBareNumberCountsHoursOrRevisions() throws Malformed {
        assertThat(CompactionPolicy.of(false, "5")).isEqualTo(new CompactionPolicy.Periodic(TimeUnit.HOURS.toNanos(5)));
        assertThat(CompactionPolicy.of(true, "5")).isEqualTo(new CompactionPolicy.Revisions(5));
    }

    @Test
    void everythingElseIsADurationInBothModes() throws Malformed {
        assertThat(CompactionPolicy.of(false, "1h"))
                .isEqualTo(new CompactionPolicy.Periodic(TimeUnit.HOURS.toNanos(1)));
        assertThat(CompactionPolicy.of(false, "-1h"))
                .isEqualTo(new CompactionPolicy.Periodic(-TimeUnit.HOURS.toNanos(1)));
        assertThat(CompactionPolicy.of(true, "30m")).isEqualTo(new CompactionPolicy.Revisions(1_800_000_000_000L));
    }

    @Test
    void nothingAndZeroKeepEverything() throws Malformed {
        for (String word : new String[] {"", "0", "00", "0s"}) {
            assertThat(CompactionPolicy.of(false, word)).as(word).isEqualTo(new CompactionPolicy.Off());
            assertThat(CompactionPolicy.of(true, word)).as(word).isEqualTo(new CompactionPolicy.Off());
        }
    }

    @Test
    void whatIsNeitherIsRefusedWithGosWords() {
        for (boolean byRevision : new boolean[] {false, true}) {
            assertThatThrownBy(() -> CompactionPolicy.of(byRevision, "abc"))
                    .hasMessage("time: invalid duration \"abc\"");
            assertThatThrownBy(() -> CompactionPolicy.of(byRevision, "-1"))
                    .hasMessage("time: missing unit in duration \"-1\"");
            assertThatThrownBy(() -> CompactionPolicy.of(byRevision, "0.5"))
                    .hasMessage("time: missing unit in duration \"0.5\"");
        }
    }
}
