package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.FullTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.embedded.EtcdCluster;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The console's promises of speed and memory, in a process of its own. {@code -Dconsole.server=etcd} runs it on real
 * etcd.
 */
@FullTest
class MillionKeysIT {
    private static final int KEYS = 1_000_000;

    @TempDir
    Path directory;

    @Test
    void theFirstPageTakesASecondAFolder200MillisecondsAndAll256Megabytes() throws IOException {
        if (System.getProperty("console.server", "").equals("etcd")) {
            try (RealEtcd etcd = RealEtcd.start(directory)) {
                measure(etcd.endpoint());
            }
        } else {
            try (EtcdCluster cluster = EtcdCluster.builder()
                    .withDataDirectory(directory)
                    .withAdditionalArgs("--unsafe-no-fsync")
                    .start()) {
                measure(cluster.clientEndpoints().getFirst().toString());
            }
        }
    }

    /** Twenty kinds in five hundred namespaces, with names that share little. */
    private static String key(int at) {
        return "/registry/kind" + at / 50_000 + "/namespace-" + at / 100 % 500 + "/object-"
                + Long.toHexString(at * 0x9e3779b97f4a7c15L);
    }

    private void measure(String endpoint) throws IOException {
        try (Writer writer = new Writer(endpoint)) {
            writer.fill(KEYS, MillionKeysIT::key, "v".repeat(100));
        }
        Process process = new ProcessBuilder(
                        SharedFolder.repository().resolve("bin/binnacle").toString(),
                        "console",
                        "--endpoints",
                        endpoint)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (Caller console = new Caller(process.inputReader(UTF_8).readLine(), HttpClient.newBuilder())) {
            long began = System.nanoTime();
            long firstMillis = millis(() ->
                    assertThat(console.get("/api/tree").ok().get("children")).hasSize(1));
            for (int wait = 0;
                    wait < 1200 && console.ask("/api/tree").json().path("keys").asInt() != KEYS;
                    wait++) {
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(500));
            }
            assertThat(console.tree().get("keys").asInt()).isEqualTo(KEYS);
            long countedSeconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - began);
            long folderMillis = 0;
            for (String folder : List.of("/", "/registry/", "/registry/kind7/", "/registry/kind7/namespace-7/")) {
                folderMillis = Math.max(
                        folderMillis,
                        millis(() -> console.get("/api/tree", "prefix", folder).ok()));
            }
            long usageMillis =
                    millis(() -> console.get("/api/usage", "by", "namespace").ok());
            long timelineMillis = millis(() -> console.get("/api/timeline").ok());
            long recent = console.get("/api/moment").numberAt("/revision") - 500;
            long pastMillis = millis(() -> console.tree("at", recent));
            assertThat(console.get("/api/search", "q", key(KEYS - 1), "in", "keys")
                            .text())
                    .contains("\"match\"");
            long peakMegabytes = peakKilobytes(process) / 1024;
            System.out.printf(
                    "first page %d ms, counted in %d s, slowest folder %d ms, usage %d ms, timeline %d ms,"
                            + " a past moment %d ms, peak %d MB%n",
                    firstMillis, countedSeconds, folderMillis, usageMillis, timelineMillis, pastMillis, peakMegabytes);
            assertThat(peakMegabytes).isLessThan(256);
            assertThat(firstMillis).isLessThan(1000);
            assertThat(folderMillis).isLessThan(200);
        } finally {
            process.destroy();
            process.onExit().join();
        }
    }

    private static long millis(Runnable request) {
        long began = System.nanoTime();
        request.run();
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
    }

    private static long peakKilobytes(Process process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }
}
