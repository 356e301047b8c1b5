package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;

final class WriteBehindTest {
    private final WriteBehind syncs = new WriteBehind(
            () -> {
                throw new IOException("the disk lost a page");
            },
            1);

    @Test
    void aFailedSyncIsToldOnceByTheNextStep() throws IOException {
        try (syncs) {
            syncs.wrote(1);
            assertThatThrownBy(() -> syncs.wrote(1))
                    .isInstanceOf(IOException.class)
                    .hasMessage("the disk lost a page");
        }
    }

    @Test
    void theEndWaitsAndFailsIfTheLastSyncDid() throws IOException {
        syncs.wrote(1);
        assertThatThrownBy(syncs::close).isInstanceOf(IOException.class).hasMessage("the disk lost a page");
    }
}
