package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Ports;
import io.binnacle.server.boot.EmbeddedMember;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs built against a released {@link EmbeddedMember} must still compile, link and run. */
class ReleasedApiTest {
    @Test
    void theArtifactKeepsItsNameAndTheClassItsSignatures() {
        StringWriter listing = new StringWriter();
        PrintWriter out = new PrintWriter(listing);

        ToolProvider.findFirst("javap")
                .orElseThrow()
                .run(out, out, "-public", "-cp", "target/classes", "io.binnacle.server.boot.EmbeddedMember");

        assertThat(Path.of("pom.xml")).content().contains("\n  <artifactId>binnacle-server</artifactId>");
        assertThat(listing.toString())
                .contains(
                        "public final class io.binnacle.server.boot.EmbeddedMember implements java.lang.AutoCloseable",
                        "public static void log(java.lang.String);",
                        "public static io.binnacle.server.boot.EmbeddedMember start(java.util.List<java.lang.String>)"
                                + " throws java.io.IOException, java.lang.InterruptedException;",
                        "public java.util.concurrent.CompletableFuture<java.lang.Void> ready();",
                        "public void close();");
    }

    @Test
    void aMemberStartedThroughItKeepsItsDataOverARestart(@TempDir Path directory) throws Exception {
        int port = Ports.reserve();
        try (EmbeddedMember _ = MemberUnderTest.start(directory, 0, port)) {
            MemberUnderTest.ask(port, "kv/put", "{\"key\":\"YQ==\",\"value\":\"Yg==\"}");
        }

        int next = Ports.reserve();
        try (EmbeddedMember _ = MemberUnderTest.start(directory, 0, next)) {
            assertThat(MemberUnderTest.ask(next, "kv/range", "{\"key\":\"YQ==\"}")
                            .at("/kvs/0/value")
                            .asText())
                    .isEqualTo("Yg==");
        }
    }
}
