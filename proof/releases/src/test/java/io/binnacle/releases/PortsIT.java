package io.binnacle.releases;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.OurServer;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Waiting;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A member, its sidecar and a gRPC proxy still have every route, gRPC method and metric of a release. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PortsIT {
    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*\"");
    private static final Pattern METHOD =
            Pattern.compile("grpc_server_started_total\\{grpc_method=\"(\\w+)\",grpc_service=\"([\\w.]+)\"");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    /** By the names that the recorded files use. */
    private final Map<String, String> urls = new HashMap<>();

    private final List<AutoCloseable> running = new ArrayList<>();
    private EtcdClient client;

    @BeforeAll
    void start(@TempDir Path temp) throws Exception {
        ServerCommand ours = OurServer.find().orElseThrow();
        Cluster cluster = Cluster.found(
                temp,
                List.of(ours, ours),
                List.of("--autopilot=full", "--prefix-limits=/full/=1", "--metrics=extensive", "--enable-pprof"));
        running.add(cluster);
        int leader = cluster.awaitLeader();
        urls.put("client", "http://" + cluster.address(leader));
        urls.put("peer", cluster.peerUrl(leader));
        ProxyProcess proxy = ProxyProcess.start(ours, cluster.address(leader), "--enable-pprof");
        running.add(proxy.process());
        urls.put("proxy", "http://" + proxy.address());
        startSidecar(temp, cluster.setup(leader));

        client = cluster.client(leader);
        client.awaitPut("/k/1", "v");
        client.awaitReads();
        Waiting.until("the proxy", WAIT_MAX, () -> status("proxy GET /health") == 200);
        Waiting.until("a backup", WAIT_MAX, () -> status("sidecar GET /healthz") == 200);
    }

    private void startSidecar(Path temp, ServerSetup member) throws IOException {
        int port = ServerSetup.freePort();
        urls.put("sidecar", "http://127.0.0.1:" + port);
        ProcessBuilder sidecar = new ProcessBuilder(
                Repository.launcher("etcdbrctl"),
                "server",
                "--server-port=" + port,
                "--endpoints=http://" + member.clientAddress(),
                "--data-dir=" + member.dataDir(),
                "--store-folder=backups",
                "--enable-profiling");
        Path config = Files.writeString(temp.resolve("etcd.yaml"), "name: m\n");
        sidecar.environment().put("ETCD_CONF", config.toString());
        sidecar.redirectErrorStream(true).redirectOutput(new File("target/etcdbrctl.log"));
        Process process = sidecar.directory(temp.toFile()).start();
        running.add(() -> process.destroyForcibly().waitFor());
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : running.reversed()) each.close();
        http.close();
    }

    @Test
    void everyRouteOfAReleaseIsStillServed() throws IOException {
        Set<String> notFound = new TreeSet<>(List.of(body("client POST /v3/none")));
        for (String port : urls.keySet()) notFound.add(body(port + " POST /none"));

        for (String route : Releases.promised("routes.txt")) {
            int status = status(route);
            assertThat(status).as(route).isNotIn(0, 405, 501);
            if (status == 404) assertThat(body(route)).as(route).isNotIn(notFound);
        }
    }

    @Test
    void everyGrpcMethodOfAReleaseIsStillServed() throws IOException {
        Releases.assertKept(
                "methods.txt",
                METHOD.matcher(body("client GET /metrics"))
                        .results()
                        .map(method -> method.group(2) + "/" + method.group(1))
                        .toList());
    }

    /** Some series appear with a probe of the peers or a count of the keys, a few seconds after the start. */
    @Test
    void everyMetricOfAReleaseHasItsTypeAndLabels() throws IOException {
        Set<String> promised = Releases.promised("metrics.txt");
        Set<String> today = new TreeSet<>();
        long deadline = System.nanoTime() + WAIT_MAX.toNanos();
        Waiting.until("the last scrape", WAIT_MAX.multipliedBy(2), Duration.ofMillis(250), () -> {
            status("client GET /livez");
            client.put(Kv.put("/full/1", "refused").build());
            today.addAll(metrics("client", "/metrics"));
            today.addAll(metrics("proxy", "/proxy/metrics"));
            today.addAll(metrics("sidecar", "/metrics"));
            return today.containsAll(promised) || System.nanoTime() - deadline > 0;
        });

        Releases.assertKept("metrics.txt", today);
    }

    /** One line for each metric's type, and one for each of its labels. */
    private List<String> metrics(String port, String path) {
        List<String> facts = new ArrayList<>();
        String metric = "";
        for (String line : body(port + " GET " + path).split("\n", -1)) {
            String[] words = line.split(" ", -1);
            if (line.startsWith("# TYPE ")) {
                metric = port + " " + words[2];
                facts.add(metric + " " + words[3]);
            } else if (!line.startsWith("#")) {
                for (Matcher label = LABEL.matcher(line); label.find(); )
                    facts.add(metric + " {" + label.group(1) + "}");
            }
        }
        return facts;
    }

    /** The status of the response; 0 if there is none. */
    private int status(String route) {
        try {
            HttpResponse<InputStream> response = send(route);
            response.body().close();
            return response.statusCode();
        } catch (IOException _) {
            return 0;
        }
    }

    private String body(String route) {
        try (InputStream body = send(route).body()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException failed) {
            throw new AssertionError(route, failed);
        }
    }

    /** Sends "PORT METHOD PATH [BODY]". A POST without a body gets a malformed one, so that it changes nothing. */
    private HttpResponse<InputStream> send(String route) throws IOException {
        String[] words = route.split(" ", -1);
        String body = words.length > 3 ? words[3] : words[1].equals("POST") ? "]" : "";
        HttpRequest request = HttpRequest.newBuilder(URI.create(urls.get(words[0]) + words[2]))
                .method(words[1], HttpRequest.BodyPublishers.ofString(body))
                .timeout(WAIT_MAX)
                .build();
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofInputStream());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while asking for " + route, interrupted);
        }
    }
}
