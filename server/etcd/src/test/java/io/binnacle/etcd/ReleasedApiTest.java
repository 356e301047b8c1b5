package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Ports;
import io.binnacle.server.boot.EmbeddedMember;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs built against a released {@link EmbeddedMember} must still run. */
class ReleasedApiTest {
    @Test
    void aMemberStartedThroughItKeepsItsDataOverARestart(@TempDir Path directory) throws Exception {
        int port = Ports.reserve();
        EmbeddedMember member = MemberUnderTest.start(directory, 0, port);
        try (member) {
            MemberUnderTest.ask(port, "kv/put", "{\"key\":\"YQ==\",\"value\":\"Yg==\"}");
        }

        int next = Ports.reserve();
        EmbeddedMember restarted = MemberUnderTest.start(directory, 0, next);
        try (restarted) {
            assertThat(MemberUnderTest.ask(next, "kv/range", "{\"key\":\"YQ==\"}")
                            .at("/kvs/0/value")
                            .asText())
                    .isEqualTo("Yg==");
        }
    }
}
