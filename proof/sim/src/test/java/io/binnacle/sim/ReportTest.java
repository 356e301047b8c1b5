package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReportTest {

    @Test
    void aRunSaysSomethingIfHalfOfItsSeedsCount() {
        assertThat(Report.suffices(400, 200)).isTrue();
        assertThat(Report.suffices(400, 199)).isFalse();
        assertThat(Report.suffices(1, 0))
                .as("one seed, which somebody looks at")
                .isTrue();
    }

    @Test
    void aShortRunFailsOnlyIfChanceCannotExplainIt() {
        assertThat(Report.suffices(20, 3)).isTrue();
        assertThat(Report.suffices(20, 2)).isFalse();
    }
}
