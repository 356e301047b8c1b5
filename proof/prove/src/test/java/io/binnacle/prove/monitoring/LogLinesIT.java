package io.binnacle.prove.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.prove.Recording;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.wire.Exchange;
import io.binnacle.prove.wire.Http1;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Members log the messages, levels and fields that were recorded from real etcd. */
final class LogLinesIT {
    private static final Pattern VARYING =
            Pattern.compile("\\([^)]*\\)|<[A-Z_0-9]+>(/\\S*)?|\\b[0-9a-f]{12,16}\\b|\\d+|/\\S+");
    private static final Set<String> NO_FIELDS = Set.of("level", "ts", "caller", "msg", "logger", "stacktrace");

    /**
     * Messages we do not log: those from components built differently here, and from the shutdown of Go's servers. This
     * list may only shrink, like the one in docs/compat.md, which gives the reasons.
     */
    private static final Set<String> ABSENT = Set.of(
            "info Opening db file # with mode",
            "info Opening bbolt db # successfully",
            "info bootstrapping cluster",
            "info bootstrapping storage",
            "info bootstrapping raft",
            "info bootstrap successfully",
            "info started as single-node; fast-forwarding election ticks",
            "info started to purge file",
            "info cmux::serve",
            "error setting up serving from embedded etcd failed.",
            "info server has stopped; stopping storage version's monitor",
            "info server has stopped; stopping cluster version's monitor",
            "warn stopping insecure grpc server due to error",
            "warn stopped insecure grpc server due to error",
            "info notifying init daemon",
            "info successfully notified init daemon",
            "info Bootstrapping WAL from snapshot",
            "info Constructed a new raft snapshot from v# state",
            "info Skipping snapshot backend",
            "info constructed a snapshot from WAL record",
            "info ignore already added member",
            "info updated cluster version",
            "warn failed to find remote peer in cluster");

    private static final Duration LOG_MAX = Duration.ofSeconds(30);

    @Test
    void aStartAndAStopAreToldInEtcdsWords(@TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(
                temp.resolve("data"), List.of("--listen-metrics-urls=http://127.0.0.1:" + ServerSetup.freePort()));
        try (ServerProcess server = ServerProcess.start(Recording.server(), setup)) {
            awaitVersion(server);
            server.stop();
            compare(List.of("log-single-start-stop.jsonl"), server);
        }
    }

    @Test
    void aRestartAndMaintenanceAreToldInEtcdsWords(@TempDir Path temp) throws Exception {
        ServerSetup setup = ServerSetup.recorded(
                temp.resolve("data"), List.of("--listen-metrics-urls=http://127.0.0.1:" + ServerSetup.freePort()));
        try (ServerProcess first = ServerProcess.start(Recording.server(), setup)) {
            awaitVersion(first);
            first.stop();
        }
        try (ServerProcess server = ServerProcess.start(Recording.server(), setup)) {
            ask(server, "/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"YQ==\"}");
            ask(server, "/v3/kv/compaction", "{\"revision\":2}");
            server.log().await("storing new hash", LOG_MAX);
            ask(server, "/v3/maintenance/defragment", "{}");
            ask(server, "/v3/maintenance/snapshot", "{}");
            ask(server, "/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\",\"alarm\":\"NOSPACE\"}");
            ask(server, "/health", null);
            ask(server, "/readyz?exclude=nope", null);
            ask(server, "/v3/maintenance/alarm", "{\"action\":\"ACTIVATE\",\"alarm\":\"CORRUPT\"}");
            ask(server, "/readyz", null);
            server.stop();
            compare(List.of("log-single-restart.jsonl"), server);
        }
    }

    @Test
    void whatMembersHearOfEachOtherIsToldInEtcdsWords(@TempDir Path temp) throws Exception {
        try (Cluster cluster = Cluster.found(temp, 3, Recording.server(), "--listen-metrics-urls=http://127.0.0.1:0")) {
            int leader = cluster.awaitLeader();
            int follower = (leader + 1) % cluster.size();
            ServerProcess leading = cluster.process(leader);
            ServerProcess[] members = {
                leading, cluster.process(follower), cluster.process((leader + 2) % cluster.size())
            };
            for (ServerProcess member : members) awaitVersion(member);
            cluster.stop(follower);
            leading.log().await("peer became inactive", LOG_MAX);
            cluster.stop(leader);
            // Which member sees which election event is random, so compare their combined logs.
            compare(List.of("log-cluster-leader.jsonl", "log-cluster-follower.jsonl"), members);
        }
    }

    private static void awaitVersion(ServerProcess server) {
        server.log().await("updated storage version", LOG_MAX);
        // Until then a signal ends etcd without a word.
        if (Recording.isOn()) server.log().await("notified init daemon", LOG_MAX);
    }

    /** Sends a request and accepts any response. Uses POST if there is a body. */
    private static void ask(ServerProcess server, String path, @Nullable String body) throws IOException {
        int port = server.setup().clientPort();
        Exchange answer = body == null
                ? Http1.get(port, path)
                : Http1.exchange(port, "POST", path, Map.of(), body.getBytes(StandardCharsets.UTF_8));
        assertThat(answer.status()).as(path).isIn(200, 503);
    }

    private static void compare(List<String> recordings, ServerProcess... servers) throws IOException {
        if (Recording.isOn()) {
            for (int at = 0; at < recordings.size(); at++)
                Recording.append(recordings.get(at), servers[at].log().lines());
            return;
        }
        List<String> lines = new ArrayList<>();
        for (ServerProcess server : servers) lines.addAll(server.log().lines());
        Map<String, Set<String>> ours = messages(lines);
        List<String> recorded = new ArrayList<>();
        for (String recording : recordings) recorded.addAll(Recording.read(recording));
        List<String> missing = new ArrayList<>();
        List<String> otherFields = new ArrayList<>();
        int equal = 0;
        int documented = 0;
        for (Map.Entry<String, Set<String>> line : messages(recorded).entrySet()) {
            Set<String> fields = ours.get(line.getKey());
            if (line.getValue().equals(fields)) {
                equal++;
            } else if (fields != null) {
                otherFields.add(line.getKey() + ": " + fields + " instead of " + line.getValue());
            } else if (ABSENT.stream().anyMatch(line.getKey()::startsWith)) {
                documented++;
            } else {
                missing.add(line.getKey() + " " + line.getValue());
            }
        }
        System.out.println(recordings + ": " + equal + " messages equal, " + documented
                + " documented differences, missing " + missing.size());
        assertThat(missing).isEmpty();
        assertThat(otherFields).isEmpty();
    }

    /** The fields of each message, keyed by level and text, with the variable parts of the text removed. */
    private static Map<String, Set<String>> messages(List<String> lines) {
        Map<String, Set<String>> found = new TreeMap<>();
        for (String line : lines) {
            if (!line.startsWith("{")) continue;
            JsonNode json = Texts.json(line);
            String message = json.get("level").asText() + " "
                    + VARYING.matcher(json.get("msg").asText()).replaceAll("#");
            Set<String> fields = found.computeIfAbsent(message, each -> new TreeSet<>());
            json.fieldNames().forEachRemaining(name -> {
                if (!NO_FIELDS.contains(name)) fields.add(name);
            });
        }
        return found;
    }
}
