package io.binnacle.prove.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.Needs;
import io.binnacle.prove.cluster.Node;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.wire.Http1;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Neither a member's reported command line nor its log reveals a password. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
final class HiddenWordsIT {

    @Test
    void aPasswordOnTheCommandLineIsNotShown(@TempDir Path temp) throws Exception {
        try (Node member = Node.serving(Needs.ourServer(), temp, "--enable-pprof", "--discovery-password=letmein")) {
            ServerProcess server = member.process();
            for (String path : new String[] {"/debug/vars", "/debug/pprof/cmdline"}) {
                assertThat(Http1.text(member.clientPort(), path))
                        .as(path)
                        .contains("--enable-pprof", "--discovery-password=***")
                        .doesNotContain("letmein");
            }
            server.stop();
            assertThat(server.log().tail(1_000))
                    .contains("--discovery-password=***")
                    .doesNotContain("letmein");
        }
    }
}
