package io.binnacle.sim.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.sim.world.Violation;
import org.junit.jupiter.api.Test;

class BackupTest {

    @Test
    void aSnapshotThatEndedWellMustHaveItsDigest() {
        assertThatThrownBy(() -> Backup.of(new byte[64 << 10]))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("without its digest");
        assertThatThrownBy(() -> Backup.of(new byte[0]))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("without its digest");
    }

    @Test
    void aSnapshotsDigestMustMatchItsContents() {
        assertThatThrownBy(() -> Backup.of(new byte[(64 << 10) + 32]))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("does not match");
    }
}
