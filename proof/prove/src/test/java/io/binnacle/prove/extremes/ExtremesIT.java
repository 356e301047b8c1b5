package io.binnacle.prove.extremes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.base.json.Json;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * No request crashes a member, whatever it contains. The comparison with real etcd is a separate proof:
 * {@code bin/prove extremes}.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
@Covers(
        seconds = 30,
        paths = {
            "serving/service/",
            "serving/admission/",
            "state/commands/",
            "server/jsonapi/src/main",
            "prove/extremes/",
            "serving/audit/"
        })
final class ExtremesIT {
    private static final int REQUESTS = Seed.count(2_000);

    private final long seed = Seed.value();

    @Test
    void aMemberOutlivesOddRequests(@TempDir Path temp) throws Exception {
        assertThat(new ExtremesProof(Needs.ourServer(), null, temp, seed).run(REQUESTS))
                .isEmpty();
    }

    @Test
    void theAuditLogHoldsNoValuePasswordOrToken(@TempDir Path temp) throws Exception {
        Path log = temp.resolve("audit.log");
        ServerCommand server = Needs.ourServer().under("env", "BINNACLE_AUDIT=all", "BINNACLE_AUDIT_LOG=" + log);

        assertThat(new ExtremesProof(server, null, temp, seed).run(REQUESTS)).isEmpty();

        List<String> lines = Files.readAllLines(log);
        for (String line : lines) {
            assertThat(line).matches("[ -~]+").doesNotContain(ExtremesProof.SECRET);
            assertThat(Json.parse(Bytes.utf8(line)).get("op").text()).isNotIn("", "gap");
        }
        assertThat(lines).anyMatch(line -> line.contains("\"op\":\"put\""));
    }
}
