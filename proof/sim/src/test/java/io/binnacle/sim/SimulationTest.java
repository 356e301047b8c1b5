package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

final class SimulationTest {

    private static final int SECONDS = 25;

    @BeforeAll
    static void quiet() {
        Sim.quietLogs();
    }

    @Test
    void clustersOfOneThreeAndFiveKeepAllPromises() throws IOException {
        long seed = Long.getLong("test.seed", System.nanoTime() & 0xFFFFFF);
        System.out.println("simulation: -Dtest.seed=" + seed);
        for (int members : new int[] {1, 3, 5}) {
            Report report = new Simulation(seed, SECONDS, members, false, null).run();
            System.out.println(report.line());
            assertThat(report.violation())
                    .as("reproduce: bin/sim %d --seconds %d --members %d", seed, SECONDS, members)
                    .isNull();
            assertThat(report.completed()).isGreaterThan(100);
        }
    }

    @Test
    void aSeedLeadsTheSameLivesInTwoProcesses() throws Exception {
        String first = inProcessOfItsOwn();

        assertThat(first).contains("trace ").isEqualTo(inProcessOfItsOwn());
    }

    private static String inProcessOfItsOwn() throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "--enable-native-access=ALL-UNNAMED",
                "--sun-misc-unsafe-memory-access=allow",
                "-XX:+UseSerialGC",
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                Sim.class.getName(),
                "--from",
                "4711",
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
