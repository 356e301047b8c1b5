package io.binnacle.embedded;

import static io.binnacle.embedded.Api.CALM;
import static io.binnacle.embedded.Api.ask;
import static io.binnacle.embedded.Api.keys;
import static io.binnacle.embedded.Api.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import io.binnacle.io.windows.WindowsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Clusters in JVMs that are unlike this one. */
@Timeout(300)
class ElsewhereTest {

    enum Place {
        NATIVE_ACCESS_DENIED("--illegal-native-access=deny"),
        WINDOWS_FILES(
                "-Dbinnacle.portable=true",
                "-Djava.nio.file.spi.DefaultFileSystemProvider=" + WindowsFiles.class.getName()),
        CHILD_JVM("-Dbinnacle.java.home=" + System.getProperty("java.home"));

        private final String options;

        Place(String... options) {
            this.options = String.join("\n", options);
        }
    }

    /** Everything that renames, replaces, locks or protects a file, and every kind of answer that a child gives. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) {
            EtcdCluster.Builder builder = EtcdCluster.builder()
                    .withNodes(3)
                    .withDataDirectory(Path.of(arguments[0]))
                    .withAdditionalArgs(CALM)
                    .withAdditionalArgs("--snapshot-count=5", "--snapshot-catchup-entries=1", "--peer-auto-tls")
                    // Peer ports are not held between the two clusters, so no other test uses this address.
                    .withAdditionalArgs("--listen-peer-urls=https://127.0.25.2:0");
            EtcdCluster first = builder.start();
            try (first) {
                assertThatIllegalStateException().isThrownBy(builder::start).withMessageContaining("etcd0 is in use");
                EtcdMember leader = first.members().getFirst();
                EtcdMember behind = first.members().getLast();
                leader.makeLeader();
                assertThat(first.leader()).isSameAs(leader);
                behind.kill();
                assertThat(behind).hasToString("etcd2 (stopped)");
                for (int round = 0; round < 30; round++) put(leader, "kept");
                behind.start();
                ask(leader, "maintenance/defragment", "{}");
                put(behind, "last");
                assertThatIllegalArgumentException().isThrownBy(() -> leader.slowDisk(Duration.ofDays(-1)));
                first.members().forEach(EtcdMember::kill);
            }
            assertThatIllegalStateException().isThrownBy(first::start).withMessage("the cluster is closed");
            try (EtcdCluster second = builder.start()) {
                for (EtcdMember member : second.members())
                    assertThat(keys(member)).containsExactlyInAnyOrder("kept", "last");
            }
            try (EtcdCluster secure = EtcdCluster.builder().withSsl(true).start()) {
                assertThat(secure.certificate()).exists();
            }
            ProcessHandle.current().children().forEach(child -> System.out.println("child " + child.pid()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClusterOnDiskWithTlsOutlastsKillsAndTheReplacementOfItsDatabase(Place place, @TempDir Path directory)
            throws IOException, InterruptedException {
        List<String> line = new ArrayList<>(
                List.of(Jdks.java(Path.of(System.getProperty("java.home"))).toString()));
        line.addAll(place.options.lines().toList());
        line.addAll(List.of("-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path")));
        line.addAll(List.of(Program.class.getName(), directory.toString()));
        Path output = directory.resolve("output");
        Process process = new ProcessBuilder(line)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        try {
            assertThat(process.waitFor()).as(Files.readString(output)).isZero();
        } finally {
            process.destroyForcibly();
        }
        List<String> children = Files.readAllLines(output).stream()
                .filter(each -> each.startsWith("child "))
                .toList();
        assertThat(children).hasSize(place == Place.CHILD_JVM ? 1 : 0);
        for (String child : children) {
            // An orphan that nobody reaps still counts as alive, but has no command.
            long pid = Long.parseLong(child.substring("child ".length()));
            Wait.until(
                    "the child to end",
                    () -> ProcessHandle.of(pid)
                            .flatMap(found -> found.info().command())
                            .isEmpty());
        }
    }

    @Test
    void theNewestJdkIsChosenAndItsLackTakesOneLine(@TempDir Path directory) throws IOException {
        List<String> homes = new ArrayList<>(List.of(directory.resolve("absent").toString(), "no\0path"));
        for (String version : List.of("1.8.0_402", "17.0.9", "25", "21.0.2")) {
            Path home = directory.resolve(version);
            Files.createDirectories(home.resolve("bin"));
            assertThat(Files.createFile(Jdks.java(home)).toFile().setExecutable(true))
                    .isTrue();
            Files.writeString(home.resolve("release"), "IMPLEMENTOR=\"9\"\nJAVA_VERSION=\"" + version + "\"\n");
            homes.add(home.toString());
        }

        assertThat(Jdks.newest(homes)).hasFileName("25");
        assertThatIllegalStateException()
                .isThrownBy(() -> Jdks.newest(homes.subList(0, 4)))
                .withMessageMatching("Binnacle needs a JDK 21 or newer .* -Dbinnacle.java.home=DIRECTORY");
    }
}
