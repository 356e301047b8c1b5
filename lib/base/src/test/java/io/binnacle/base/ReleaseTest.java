package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ReleaseTest {

    @Test
    void versionAndCommitAreThoseThatTheBuildWrote() {
        assertThat(Release.of("1.2.3\n0123abcdef0123abcdef0123abcdef0123abcdef\n"))
                .hasToString("1.2.3 (commit 0123abc)");
    }

    @Test
    void aBuildWithoutHistorySaysSo() {
        assertThat(Release.of("1.2.3\nunknown\n")).hasToString("1.2.3 (commit unknown)");
        assertThat(Release.of(null)).hasToString("development (commit unknown)");
    }
}
