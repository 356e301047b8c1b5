package io.binnacle.prove.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.api.etcdserverpb.StatusResponse;
import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Release;
import io.binnacle.prove.Recording;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Exchange;
import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares our server with real etcd's recorded responses to probes and JSON gateway requests: without a quorum, on a
 * learner, and before a member is ready.
 */
@LongTest
@Covers(seconds = 25, paths = "etcd/http/")
final class HealthStatesIT {
    private static final Pattern REQUEST = Pattern.compile("(GET|POST) (\\S+)( \\{.*?\\})?( with (\\S+): (\\S+))?");
    private static final String FILE = "health-states.jsonl";
    private static final Duration STATE_MAX = Duration.ofSeconds(30);
    private static final int SILENCE_MILLIS = 1_000;
    private static final double SLOW_SECONDS = 5;

    /**
     * The known difference, listed in docs/compat.md: a read in flight fails as soon as its leader steps down, rather
     * than after the request timeout. That hits whichever of the concurrent probes came first.
     */
    private static final String STEPPED_DOWN = "etcdserver: leader changed";

    /** Read once, since each test of a recording fills in its share. */
    private static final List<JsonNode> ROWS = new ArrayList<>();

    @BeforeAll
    static void read() throws IOException {
        for (String line : Recording.read(FILE)) ROWS.add(Texts.json(line));
        assertThat(ROWS).hasSize(21);
    }

    @AfterAll
    static void write() throws IOException {
        if (Recording.isOn())
            Recording.append(FILE, ROWS.stream().map(JsonNode::toString).toList());
    }

    @Test
    void aMemberThatLostTheOthersSaysWhatItCannotDo(@TempDir Path temp) throws Exception {
        try (Cluster cluster = Cluster.found(temp, 3, Recording.server())) {
            int leader = cluster.awaitLeader();
            for (int member = 0; member < cluster.size(); member++) {
                if (member != leader) cluster.kill(member);
            }
            int port = cluster.process(leader).setup().clientPort();
            List<JsonNode> whileLeading = new ArrayList<>(ROWS.subList(0, 5));
            // so that one /health outlasts the step-down
            if (!Recording.isOn()) whileLeading.addAll(Collections.nCopies(3, ROWS.getFirst()));
            ask(whileLeading, port);
            Waiting.until(
                    "no leader",
                    STATE_MAX,
                    () -> cluster.client(leader).status() instanceof CallResult.Done<StatusResponse>(StatusResponse now)
                            && now.getLeader() == 0);
            ask(ROWS.subList(5, 10), port);
        }
    }

    @Test
    void aLearnerSaysThatItIsOne(@TempDir Path temp) throws Exception {
        ServerCommand ours = Recording.server();
        try (Cluster cluster = Cluster.foundOne(temp, ours, 2, List.of())) {
            EtcdClient.await("a learner", () -> cluster.client(0).addLearner(cluster.peerUrl(1)));
            cluster.join(1, ours, cluster.initialCluster());
            ask(ROWS.subList(10, 16), cluster.process(1).setup().clientPort());
        }
    }

    @Test
    void aMemberThatWaitsForTheOthersAnswersProbesAndPeersAlone(@TempDir Path temp) throws Exception {
        int metrics = ServerSetup.freePort();
        List<String> flags = List.of("--listen-metrics-urls=http://127.0.0.1:" + metrics);
        ServerSetup setup = ServerSetup.cluster(temp, 3, flags).getFirst();
        try (ServerProcess server = ServerProcess.launch(Recording.server(), setup)) {
            server.log().await("serving metrics", STATE_MAX);
            ask(ROWS.subList(16, 19), metrics);
            assertThat(isSilent(setup.clientPort())).as("%s", ROWS.get(19)).isTrue();
            ask(ROWS.subList(20, 21), setup.peerPort());
        }
    }

    /** Sends all requests concurrently, since some run until the request timeout. */
    private static void ask(List<JsonNode> rows, int port) throws Exception {
        List<Future<String>> answers = new ArrayList<>();
        try (ExecutorService askers = Executors.newVirtualThreadPerTaskExecutor()) {
            for (JsonNode row : rows) answers.add(askers.submit(() -> difference(row, port)));
        }
        List<String> differing = new ArrayList<>();
        for (Future<String> answer : answers) {
            if (!answer.get().isEmpty()) differing.add(answer.get());
        }
        System.out.println("health states: " + (rows.size() - differing.size()) + " of " + rows.size() + " equal");
        assertThat(differing).isEmpty();
    }

    /** How the response differs from the recorded one; empty if it matches. */
    private static String difference(JsonNode row, int port) throws IOException {
        Matcher request = REQUEST.matcher(row.get("request").asText());
        if (!request.matches()) throw new IllegalStateException("not understood: " + row);
        String json = request.group(3) == null ? "" : request.group(3).strip();
        Map<String, String> headers = request.group(4) == null ? Map.of() : Map.of(request.group(5), request.group(6));
        long began = System.nanoTime();
        Exchange answer = Http1.exchange(
                port, request.group(1), request.group(2), headers, json.getBytes(StandardCharsets.UTF_8));
        double seconds = (System.nanoTime() - began) / 1e9;
        String body = answer.text();
        if (Recording.isOn())
            fill(((ObjectNode) row).put("status", answer.status()).put("seconds", seconds), body);
        if (row.path("seconds").asDouble() > SLOW_SECONDS
                && answer.status() == row.get("status").asInt()
                && body.contains(STEPPED_DOWN)) {
            return "";
        }
        boolean same = answer.status() == row.get("status").asInt()
                && (!row.has("seconds")
                        || seconds > SLOW_SECONDS == row.get("seconds").asDouble() > SLOW_SECONDS)
                && (!row.has("body") || lines(body).equals(lines(row.get("body").asText())));
        for (JsonNode part : row.path("body_has")) same &= body.contains(part.asText());
        for (JsonNode part : row.path("body_lacks")) same &= !body.contains(part.asText());
        return same ? "" : row + "\n    ours: " + answer.status() + " after " + seconds + " s: " + body;
    }

    /** Records the body, or only the fields of it that the row names. */
    private static void fill(ObjectNode row, String body) {
        if (!row.has("fields")) row.put("body", body);
        for (JsonNode name : row.path("fields")) {
            JsonNode value = Texts.json(body).get(name.asText());
            row.withArray(value == null ? "body_lacks" : "body_has")
                    .add(value == null ? name.toString() : name + ":" + value);
        }
    }

    /** The checks may be listed in any order. */
    private static List<String> lines(String body) {
        // The recordings were made with a different version.
        String ours = body.replace("\"etcdserver\":\"3.7.1\"", "\"etcdserver\":\"" + Release.ETCD + "\"");
        return ours.lines().sorted().toList();
    }

    private static boolean isSilent(int port) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(SILENCE_MILLIS);
            socket.getOutputStream()
                    .write("GET /version HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
            int answered = socket.getInputStream().read();
            System.out.println("not silent: " + answered);
            return false;
        } catch (SocketTimeoutException silent) {
            return true;
        }
    }
}
