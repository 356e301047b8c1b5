package io.binnacle.packager;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ManualTest {
    private static String page(String help) {
        return Manual.page(Program.ETCD, new Stamp("1.0.0", "0123abc", Instant.EPOCH, "amd64", Optional.empty()), help);
    }

    @Test
    void bothLayoutsOfFlagsGiveTheSameList() {
        assertThat(page("  --name x\n    Its name."))
                .isEqualTo(page("      --name x   Its name."))
                .endsWith(".TP\n\\fB\\&\\-\\-name x\\fR\n\\&Its name.\n");
    }

    @Test
    void helpIsNeverReadAsRoff() {
        assertThat(page(".snap \\n")).contains("\n\\&.snap \\en\n");
    }
}
