package io.binnacle.sim.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.sim.world.Violation;
import org.junit.jupiter.api.Test;

class SavedDatabaseTest {

    @Test
    void aSnapshotThatEndedWellMustHaveItsDigest() {
        assertThatThrownBy(() -> SavedDatabase.hash(new byte[64 << 10]))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("without its digest");
        assertThatThrownBy(() -> SavedDatabase.hash(new byte[0]))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("without its digest");
    }

    @Test
    void aSnapshotsDigestMustMatchItsContents() {
        assertThatThrownBy(() -> SavedDatabase.hash(new byte[(64 << 10) + 32]))
                .isInstanceOf(Violation.class)
                .hasMessageContaining("does not match");
    }
}
