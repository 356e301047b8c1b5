package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands that cannot succeed end with an error, without harming or burdening the cluster. */
@Timeout(60)
@Tag("slow")
@Covers(seconds = 10, paths = "tools/etcdctl/src/main")
class FailingCommandsTest {
    private final Path folder;
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final AtomicInteger calls = new AtomicInteger();

    FailingCommandsTest(@TempDir Path folder) {
        this.folder = folder;
    }

    private int run(String... line) {
        said.reset();
        return Etcdctl.run(List.of(line), ScriptedMember.console(folder, said));
    }

    private ScriptedMember answering(String service, String method, Bytes reply) throws Exception {
        return new ScriptedMember(List.of(ScriptedMember.unary(service, method, (call, _) -> {
            calls.incrementAndGet();
            call.reply(reply);
        })));
    }

    @Test
    void memberUpdateSendsOnlyValidUrls() throws Exception {
        try (ScriptedMember member = answering("Cluster", "MemberUpdate", Bytes.EMPTY)) {
            String endpoint = "--endpoints=" + member.address();
            for (String bad : List.of("a:2380", "http://a", "http://a:2380/", "http://fd00::2:2380")) {
                assertThat(run(endpoint, "member", "update", "1", "--peer-urls=http://b:2380," + bad))
                        .isEqualTo(1);
                assertThat(said.toString(StandardCharsets.UTF_8))
                        .startsWith("Error: ")
                        .contains(bad);
            }
            assertThat(calls).hasValue(0);

            assertThat(run(endpoint, "--command-timeout=30s", "member", "update", "1", "--peer-urls=http://b:2380"))
                    .isZero();
            assertThat(calls).hasValue(1);
        }
    }

    @LongTest
    @Test
    void snapshotSaveGivesUpOnADeadEndpointByDefault() throws Exception {
        try (Socket notListening = new Socket()) {
            notListening.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

            assertThat(run("--endpoints=127.0.0.1:" + notListening.getLocalPort(), "snapshot", "save", "db"))
                    .isNotZero();
        }
        assertThat(said.toString(StandardCharsets.UTF_8)).endsWith("Error: context deadline exceeded\n");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aResponseLargerThanTheHeapIsRequestedOnce() throws Exception {
        try (ScriptedMember member = answering("KV", "Range", Bytes.of(new byte[32 << 20]))) {
            Process get = new ProcessBuilder(
                            ProcessHandle.current().info().command().orElseThrow(),
                            "-Xmx24m",
                            "-XX:+UseSerialGC",
                            "-XX:TieredStopAtLevel=1",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Etcdctl.class.getName(),
                            "--endpoints=" + member.address(),
                            "--command-timeout=40s",
                            "get",
                            "k")
                    .start();

            assertThat(get.errorReader().readAllAsString())
                    .contains("no memory for a received message of 33554432 bytes")
                    .doesNotContain("OutOfMemoryError");
            assertThat(get.waitFor()).isEqualTo(1);
            assertThat(calls).hasValue(1);
        }
    }
}
