package io.binnacle.etcd.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.SharedFolder;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The {@code etcd grpc-proxy} command line behaves as in etcd. */
class ProxyCommandTest {

    private static String run(List<String> line) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exit = new ProxyCommand(out, new PrintStream(err, true, StandardCharsets.UTF_8), () -> {
                    throw new AssertionError("it begins to serve: " + line);
                })
                .run(line);
        return exit + "\n" + out.toString(StandardCharsets.UTF_8) + "\n" + err.toString(StandardCharsets.UTF_8);
    }

    @Test
    void everyRecordedRunThatEndsPrintsTheSameAndEndsTheSame() throws Exception {
        int compared = 0;
        for (JsonNode row : SharedFolder.jsonLines("golden/server/subcommands.jsonl")) {
            List<String> line = new ArrayList<>();
            row.get("argv").forEach(word -> line.add(word.asText()));
            if (!line.getFirst().equals("grpc-proxy") || row.get("exit").isNull()) continue;

            assertThat(run(line))
                    .as("%s", line)
                    .isEqualTo(
                            row.get("exit").asInt() + "\n" + row.get("stdout").asText() + "\n"
                                    + row.get("stderr").asText());
            compared++;
        }
        assertThat(compared).isGreaterThanOrEqualTo(6);
    }

    @Test
    void whatIsWrongBetweenFlagsIsSaidAsByEtcd() {
        assertThat(run(List.of("grpc-proxy", "start", "--resolver-prefix=x")))
                .isEqualTo("1\n\ninvalid resolver-ttl 0\n");
        assertThat(run(List.of("grpc-proxy", "start", "--resolver-ttl=5")))
                .isEqualTo("1\n\ninvalid resolver-prefix \"\"\n");
        assertThat(run(List.of(
                        "grpc-proxy", "start", "--resolver-prefix=x", "--resolver-ttl=5", "--advertise-client-url=")))
                .isEqualTo("1\n\ninvalid advertise-client-url \"\"\n");
        assertThat(run(List.of("grpc-proxy", "start", "--tls-min-version=TLS1.3", "--tls-max-version=TLS1.2")))
                .isEqualTo("1\n\nmin version (TLS1.3) is greater than max version (TLS1.2)\n");
        assertThat(run(List.of("grpc-proxy", "start", "--max-concurrent-streams=4294967296")))
                .startsWith("1\n\nError: invalid argument \"4294967296\" for \"--max-concurrent-streams\" flag: "
                        + "strconv.ParseUint: parsing \"4294967296\": value out of range\n");
    }
}
