package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

@Covers(seconds = 10, paths = "proof/sim/src/main")
final class SimulationTest {

    private static final int SECONDS = 25;

    @Test
    void clustersOfOneThreeAndFiveKeepAllPromises() {
        long seed = Seed.value();
        for (int members : new int[] {1, 3, 5}) {
            Report report = new Simulation(seed, SECONDS, members, false, null).run();
            System.out.println(report.line());
            assertThat(report.violation())
                    .as("reproduce: bin/sim %d --seconds %d --members %d", seed, SECONDS, members)
                    .isNull();
            assertThat(report.completed()).isGreaterThan(100);
        }
    }

    @LongTest
    @Test
    void aSeedHasTheSameTraceInAnotherProcessBesideAnotherSeed() throws Exception {
        Report here = new Simulation(4715, SECONDS, Seeds.members(4715), false, null).run();
        assertThat(inProcessOfItsOwn()).contains("seed 4715 trace %016x".formatted(here.traceHash()));
    }

    private static String inProcessOfItsOwn() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx1g",
                "-cp",
                System.getProperty("java.class.path"),
                Sim.class.getName(),
                "--from",
                "4714",
                "--count",
                "2",
                "--threads",
                "2",
                "--seconds",
                Integer.toString(SECONDS),
                "--traces"));
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(output).isZero();
        return output;
    }
}
