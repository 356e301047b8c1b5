package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Binnacle and real etcd members bootstrap a cluster together, knowing only a discovery service, which is real etcd.
 */
@Covers(seconds = 5, paths = "etcd/discovery/")
final class DiscoveryIT {
    private static final Duration READY_MAX = Duration.ofMinutes(3);
    private static final Duration END_MAX = Duration.ofMinutes(1);
    private static final String TOKEN = "token-1";

    @LongTest
    @Test
    void oursAndRealEtcdFindEachOtherAndAThirdIsRefused(@TempDir Path temp) throws Exception {
        RealEtcd etcd = Needs.etcd37();
        ServerCommand ours = Needs.ourServer();

        try (Node service = Node.serving(etcd.server(), temp.resolve("service"))) {
            String endpoint = "http://" + service.address();
            etcd.etcdctl(endpoint, "put", "/_etcd/registry/" + TOKEN + "/_config/size", "2");
            ServerSetup first = member(temp, "ours", endpoint);
            ServerSetup second = member(temp, "real", endpoint);
            try (ServerProcess one = ServerProcess.launch(ours, first);
                    ServerProcess two = ServerProcess.launch(etcd.server(), second)) {
                one.requireReady(READY_MAX);
                two.requireReady(READY_MAX);
                assertThat(etcd.etcdctl("http://" + first.clientAddress(), "put", "k", "v"))
                        .isEqualTo("OK\n");
                assertThat(etcd.etcdctl("http://" + second.clientAddress(), "get", "k", "--print-value-only"))
                        .isEqualTo("v\n");
                assertThat(etcd.etcdctl("http://" + first.clientAddress(), "member", "list"))
                        .hasLineCount(2)
                        .contains("started, ours,", "started, real,");

                List<String> refused = refusal(ours, member(temp, "late", endpoint));
                assertThat(refused).isEqualTo(refusal(etcd.server(), member(temp, "later", endpoint)));
                assertThat(refused).anyMatch(line -> line.contains("discovery: cluster is full"));
            }
        }
    }

    private static ServerSetup member(Path temp, String name, String endpoint) {
        List<String> flags = List.of("--discovery-token=" + TOKEN, "--discovery-endpoints=" + endpoint);
        return ServerSetup.member(temp.resolve(name), name, ServerSetup.freePort(), flags);
    }

    /** The warning and error messages from a failed start. */
    private static List<String> refusal(ServerCommand command, ServerSetup setup) {
        try (ServerProcess process = ServerProcess.launch(command, setup)) {
            assertThat(process.awaitExit(END_MAX)).isEqualTo(1);
            List<String> messages = new ArrayList<>();
            for (String line : process.log().lines()) {
                if (!line.startsWith("{\"level\":\"warn\"") && !line.startsWith("{\"level\":\"error\"")) continue;
                messages.add(line.replaceAll(".*\"msg\":\"([^\"]*)\".*?(\"error\":\"[^\"]*\")?.*", "$1")
                        + (line.contains("discovery: cluster is full") ? " | discovery: cluster is full" : ""));
            }
            return messages;
        }
    }
}
