package io.binnacle.toolkit.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.AccessDeniedException;
import org.junit.jupiter.api.Test;

final class LogTest {
    @Test
    void aRefusalIsDescribedByItsFileOrInTheStoresOwnWords() {
        assertThat(Log.describe(new AccessDeniedException("backups"))).isEqualTo("backups: permission denied");
        assertThat(Log.describe(new AccessDeniedException(null, null, "the login was refused")))
                .isEqualTo("the login was refused");
    }
}
