package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Ports;
import io.binnacle.server.boot.EmbeddedMember;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Operators lift a limit by setting it to a huge number. */
@Timeout(120)
class HugeLimitsTest {

    @ParameterizedTest
    @ValueSource(longs = {Integer.MAX_VALUE, Long.MAX_VALUE})
    void aMemberWithHugeLimitsTakesWrites(long limit, @TempDir Path directory) throws Exception {
        String[] flags = Stream.of(
                        "max-request-bytes",
                        "max-txn-ops",
                        "max-wals",
                        "max-snapshots",
                        "max-learners",
                        "quota-backend-bytes",
                        "snapshot-count",
                        "snapshot-catchup-entries",
                        "backend-batch-limit",
                        "compaction-batch-limit")
                .map(name -> "--" + name + "=" + limit)
                .toArray(String[]::new);
        int port = Ports.reserve();
        EmbeddedMember member = MemberUnderTest.start(directory, 0, port, flags);
        try (member) {
            JsonNode put = MemberUnderTest.ask(port, "kv/put", "{\"key\":\"YQ==\"}");
            assertThat(put.at("/header/revision").asText()).as("%s", put).isEqualTo("2");
        }
    }
}
