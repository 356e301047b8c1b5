package io.binnacle.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Ports;
import io.binnacle.embedded.EtcdCluster;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The console while the cluster is not as it should be. */
@Tag("slow")
@Covers(seconds = 20, paths = "tools/console/src/main")
class TroubleTest {
    @TempDir
    Path directory;

    private static String endpoints(EtcdCluster cluster) {
        return cluster.clientEndpoints().stream().map(URI::toString).collect(Collectors.joining(","));
    }

    @Test
    void theConsoleGoesOnAtAnotherMemberAndShowsKeysAndTheCauseWithoutAQuorum() {
        try (EtcdCluster cluster = EtcdCluster.builder().withNodes(3).start();
                Writer writer = new Writer(cluster.clientEndpoints().getLast().toString())) {
            String all = endpoints(cluster);
            writer.put("a", "1");
            try (RunningConsole console = RunningConsole.start("--endpoints", all)) {
                Await.until(() -> console.get("/api/tree").json().path("keys").asInt(), keys -> keys == 1);
                cluster.members().getLast().makeLeader();
                cluster.members().getFirst().kill();
                writer.put("b", "2");
                Await.until(() -> console.get("/api/tree").json().path("keys").asInt(), keys -> keys == 2);
            }
            cluster.members().get(1).kill();
            try (RunningConsole console = RunningConsole.start("--endpoints", all)) {
                Await.until(() -> console.get("/api/cluster").text(), text -> text.contains("in trouble: no quorum"));
                assertThat(console.tree().get("keys").asInt()).isEqualTo(2);
                assertThat(console.get("/api/key", "key", "b").status()).isEqualTo(200);
                assertThat(console.get("/api/changes").ok().get("changes")).hasSize(2);
            }
        }
    }

    @Test
    @LongTest
    void theConsoleListsAnElectionAndLeavesAMemberThatIsCutOff() {
        try (EtcdCluster cluster = EtcdCluster.builder().withNodes(3).start();
                Writer writer = new Writer(cluster.clientEndpoints().getLast().toString())) {
            cluster.members().get(1).makeLeader(); // before the console's first look, which it takes at its start
            try (RunningConsole console = RunningConsole.start("--endpoints", endpoints(cluster))) {
                console.get("/api/cluster").ok();
                cluster.members().getLast().makeLeader();
                Await.until(() -> console.get("/api/cluster").text(), text -> text.contains("etcd2 became the leader"));
                console.tree();
                cluster.members().getFirst().cutOff();
                writer.put("a", "1");
                Await.until(() -> console.get("/api/tree").json().path("keys").asInt(), keys -> keys == 1);
            }
        }
    }

    @Test
    void theConsoleStartsBeforeItsClusterAndRefusesOldPlansOnceAnotherAnswers() throws IOException {
        String url = "http://127.0.0.1:" + Ports.reserve();
        try (RunningConsole console = RunningConsole.start("--endpoints", url, "--allow-writes")) {
            Map<String, String> plan = new HashMap<>();
            assertThat(console.get("/api/tree").text()).contains("unavailable", "check that a member is listening");
            for (String name : List.of("first", "second")) {
                try (EtcdCluster cluster = EtcdCluster.builder()
                                .withAdditionalArgs("--listen-client-urls=" + url, "--initial-cluster-token=" + name)
                                .start();
                        Writer writer = new Writer(cluster)) {
                    writer.put(name, "1");
                    Await.until(
                            () -> console.get("/api/tree").json(),
                            tree -> tree.path("keys").asInt() == 1
                                    && tree.toString().contains(name));
                    if (!plan.isEmpty()) {
                        assertThat(console.post("/api/undo/apply", plan).text()).contains("another cluster");
                    }
                    writer.delete(name);
                    JsonNode made = console.plan(Map.of("key", name));
                    plan.put("id", made.get("id").asText());
                }
            }
        }
    }

    @Test
    void theBackupsOfAnotherClusterAndAMistypedFolderAreNamedAndNotShown() {
        Path backups = directory.resolve("backups");
        try (EtcdCluster other = EtcdCluster.builder().start();
                EtcdCluster cluster = EtcdCluster.builder().start();
                Writer writer = new Writer(cluster)) {
            Run.backUp(other.clientEndpoints().getFirst().toString(), backups);
            writer.put("a", "1");
            writer.compact();
            Path mistyped = directory.resolve("bakups");
            Map.of(backups, "the backups are of cluster", mistyped, "bakups").forEach((folder, fault) -> {
                try (RunningConsole console =
                        RunningConsole.start("--endpoints", writer.endpoint(), "--store-folder", folder)) {
                    assertThat(console.get("/api/tree", "at", 1).text()).contains("gone", fault);
                }
            });
            assertThat(mistyped).doesNotExist();
        }
    }

    @Test
    void aSearchThatIsCancelledEndsAndGivesItsPlaceToAnother() throws IOException {
        try (EtcdCluster cluster = EtcdCluster.builder().start();
                Writer writer = new Writer(cluster)) {
            writer.fill(4000, at -> "k" + at, "v");
            try (RunningConsole console = RunningConsole.start("--endpoints", writer.endpoint())) {
                URI origin = URI.create(console.origin());
                for (int search = 0; search < 3; search++) {
                    try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                        socket.connect(new InetSocketAddress(origin.getHost(), origin.getPort()));
                        String request = "GET /api/search?q=v HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer ";
                        socket.getOutputStream().write((request + console.session() + "\r\n\r\n").getBytes(UTF_8));
                        assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
                                .endsWith("200");
                    }
                }
                Caller.Answer next =
                        Await.until(() -> console.get("/api/search", "q", "k3999"), one -> one.status() != 429);
                assertThat(next.text()).contains("\"match\":\"k3999\"", "\"done\":4000");
            }
        }
    }

    @Test
    @LongTest
    void withAPasswordAndNoQuorumItKeepsTheMembersAndSaysWhatALoginNeeds() {
        try (EtcdCluster cluster = EtcdCluster.builder()
                        .withNodes(3)
                        .withAdditionalArgs("--bcrypt-cost=4")
                        .start();
                Writer writer = new Writer(cluster)) {
            writer.requireLogin();
            Object[] flags = {"--endpoints", writer.endpoint(), "--user=root:pw"};
            try (RunningConsole console = RunningConsole.start(flags)) {
                Supplier<JsonNode> status =
                        () -> console.get("/api/cluster").json().path("status");
                Await.until(status, one -> one.path("healthyVoters").asInt() == 3);
                cluster.members().get(1).kill();
                cluster.members().get(2).kill();
                JsonNode lost =
                        Await.until(status, one -> one.findValuesAsText("state").contains("leaderless"));
                assertThat(lost.get("voters").asInt()).isEqualTo(3);
            }
            try (RunningConsole late = RunningConsole.start(flags)) {
                assertThat(late.get("/api/tree").text()).contains("a login needs a quorum", "--snapshot");
            }
        }
    }
}
