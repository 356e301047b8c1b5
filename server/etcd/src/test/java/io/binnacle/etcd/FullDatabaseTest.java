package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Ports;
import io.binnacle.server.boot.EmbeddedMember;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A database that has reached its quota accepts writes again once old revisions are compacted, without defragmentation.
 */
@Timeout(120)
@LongTest
@Covers(
        seconds = 15,
        paths = {"autopilot/space/", "commands/Quota", "engine/backend/src/main"})
class FullDatabaseTest {

    private static final long QUOTA = 4_000_000;

    /** Puts until the database is out of space and returns the number of puts. */
    private static int fill(int port, int valueBytes) throws Exception {
        String put =
                "{\"key\":\"YQ==\",\"value\":\"" + Base64.getEncoder().encodeToString(new byte[valueBytes]) + "\"}";
        int puts = 0;
        JsonNode answer = MemberUnderTest.ask(port, "kv/put", put);
        while (answer.has("header")) {
            puts++;
            answer = MemberUnderTest.ask(port, "kv/put", put);
        }
        assertThat(answer.path("message").asText()).isEqualTo("etcdserver: mvcc: database space exceeded");
        return puts;
    }

    @Test
    void aCompactionMakesRoom(@TempDir Path directory) throws Exception {
        int port = Ports.reserve();
        EmbeddedMember member = MemberUnderTest.start(directory, 0, port, "--quota-backend-bytes=" + QUOTA);
        try (member) {
            for (int round = 0; round < 5; round++) {
                assertThat(fill(port, 30_000)).as("puts in round %d", round).isGreaterThan(90);
                String revision = MemberUnderTest.ask(port, "kv/range", "{\"key\":\"YQ==\",\"keys_only\":true}")
                        .at("/header/revision")
                        .asText();
                MemberUnderTest.ask(port, "kv/compaction", "{\"revision\":\"" + revision + "\",\"physical\":true}");
                String id = MemberUnderTest.ask(port, "maintenance/alarm", "{}")
                        .at("/alarms/0/memberID")
                        .asText();
                MemberUnderTest.ask(
                        port,
                        "maintenance/alarm",
                        "{\"action\":\"DEACTIVATE\",\"memberID\":\"" + id + "\",\"alarm\":\"NOSPACE\"}");
            }
            assertThat(MemberUnderTest.ask(port, "maintenance/status", "{}")
                            .get("dbSize")
                            .asLong())
                    .isLessThan(QUOTA * 5 / 4);
        }
    }

    /** etcd takes 57 to 59. Each put is committed separately, as with a slow client, which rewrites the most pages. */
    @Test
    void valuesOfOneMebibyteFillMostOfTheQuota(@TempDir Path directory) throws Exception {
        int port = Ports.reserve();
        EmbeddedMember member = MemberUnderTest.start(
                directory, 0, port, "--quota-backend-bytes=" + (64 << 20), "--backend-batch-limit=1");
        try (member) {
            assertThat(fill(port, 1 << 20)).isBetween(55, 64);
        }
    }
}
