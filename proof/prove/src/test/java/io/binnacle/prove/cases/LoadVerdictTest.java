package io.binnacle.prove.cases;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class LoadVerdictTest {
    private static final String FAST =
            "PASS: Throughput is 151 writes/s\nPASS: Slowest request took 0.7s\nPASS: Stddev is 0.1s\nPASS\n";
    private static final String SLOW =
            "PASS: Throughput is 151 writes/s\nSlowest request took too long: 0.7s\nStddev too high: 0.1s\nFAIL\n";

    private static String read(String stdout, int exit) {
        LoadVerdict verdict = LoadVerdict.of(Bytes.utf8(stdout), exit);
        return verdict.exit() + " " + new String(verdict.stdout().toByteArray(), StandardCharsets.UTF_8);
    }

    @Test
    void slowRunThatFailedIsReadAsOneThatPassed() {
        assertThat(read(SLOW, 1)).isEqualTo("0 " + FAST);
        assertThat(read("FAIL: Throughput too low: 136 writes/s\nFAIL\n", 1))
                .isEqualTo("0 PASS: Throughput is 136 writes/s\nPASS\n");
    }

    @Test
    void slowRunThatDidNotFailStaysWhatItIs() {
        assertThat(read(SLOW, 0)).isEqualTo("0 " + SLOW);
        assertThat(read(SLOW.replace("FAIL", "PASS"), 1)).isEqualTo("1 " + SLOW.replace("FAIL", "PASS"));
    }

    @Test
    void verdictThatItsNumberDeniesIsNoVerdict() {
        assertThat(read(SLOW.replace("0.7", "0.4"), 1))
                .contains("verdict contradicts its figure: PASS: Slowest request took 0.4s");
        assertThat(read(FAST, 0)).contains("verdict contradicts its figure: PASS: Slowest request took 0.7s");
        assertThat(read("PASS: Throughput is 120 writes/s\nPASS\n", 0)).startsWith("0 verdict contradicts its figure");
    }

    @Test
    void failureForAnyOtherReasonStays() {
        assertThat(read("FAIL: too many errors\n" + FAST.replace("0.7", "0.4"), 1))
                .startsWith("1 FAIL: too many errors");
    }
}
