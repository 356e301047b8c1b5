package io.binnacle.prove.http;

import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import io.binnacle.prove.wire.Exchange;
import io.binnacle.prove.wire.Http1;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Sends all recorded requests to fresh servers and compares status, headers and body. The cases before the one named
 * {@code put} change nothing, those from it onward build on each other, and the last ones need their own flags. Not
 * thread-safe; single use.
 */
public final class HttpCases {
    private static final String FIRST_CHANGE = "put";
    private static final String RECORDED_VERSION = "3.7.1";
    private static final Pattern LARGE = Pattern.compile("<PutRequest with a (\\d+)-byte value>");
    private static final Duration VERSIONS_MAX = Duration.ofMinutes(1);
    private static final Pattern MEMBERS = Pattern.compile("\"members\":\\[(\\{.*\\})\\]");
    /** Headers that depend on the connection or on the length of an id. Length and framing headers depend on both. */
    private static final List<String> NOT_COMPARED =
            List.of("date", "connection", "content-length", "transfer-encoding");

    private final ServerCommand command;
    private final Path directory;
    private final Map<String, String> different;
    private final List<String> differences = new ArrayList<>();
    private Placeholders placeholders = new Placeholders();
    private int compared;

    /** Where the responses go instead of being compared, if they are being recorded. */
    private @Nullable Path recording;

    /**
     * Creates a runner for one server.
     *
     * @param directory an empty directory
     * @param different the cases in which this server is known to respond differently, by id, with the reason
     */
    public HttpCases(ServerCommand command, Path directory, Map<String, String> different) {
        this.command = command;
        this.directory = directory;
        this.different = Map.copyOf(different);
    }

    public int compared() {
        return compared;
    }

    /** Runs cases that have no responses yet, and writes them to a file with those of the server. */
    public void record(List<HttpCase> cases, Path file) throws StartFailure, IOException {
        recording = Files.createFile(file);
        run(cases);
    }

    /** Runs all cases and returns one element per case that differs. */
    public List<String> run(List<HttpCase> cases) throws StartFailure, IOException {
        int change = 0;
        while (!cases.get(change).id().equals(FIRST_CHANGE)) change++;
        Map<List<String>, List<HttpCase>> byFlags = new LinkedHashMap<>();
        List<HttpCase> changing = new ArrayList<>();
        for (HttpCase each : cases.subList(change, cases.size())) {
            if (each.flags().isEmpty()) {
                changing.add(each);
            } else {
                byFlags.computeIfAbsent(each.flags(), same -> new ArrayList<>()).add(each);
            }
        }
        run("unchanged", List.of("--enable-pprof"), cases.subList(0, change));
        run("changing", List.of(), changing);
        int number = 0;
        for (Map.Entry<List<String>, List<HttpCase>> flagged : byFlags.entrySet()) {
            run("flags-" + number++, flagged.getKey(), flagged.getValue());
        }
        return differences;
    }

    private void run(String name, List<String> flags, List<HttpCase> cases) throws StartFailure, IOException {
        int metrics = ServerSetup.freePort();
        int peer = ServerSetup.freePort();
        List<String> all = new ArrayList<>(flags);
        all.add("--listen-metrics-urls=http://127.0.0.1:" + metrics);
        all.addAll(0, List.of("--initial-cluster=m1=http://127.0.0.1:" + peer, "--bcrypt-cost=4"));
        ServerSetup setup = ServerSetup.member(directory.resolve(name), "m1", peer, all);
        int client = setup.clientPort();
        placeholders = new Placeholders();
        placeholders.set("CLIENT_PORT", Integer.toString(client));
        placeholders.set("PEER_PORT", Integer.toString(peer));
        try (ServerProcess _ = ServerProcess.start(command, setup)) {
            awaitVersion(peer);
            identify(client);
            if (recording != null && name.equals("unchanged")) {
                Files.writeString(recording.resolveSibling("metrics-idle.txt"), Http1.text(client, "/metrics"));
            }
            Map<String, Integer> ports = Map.of("client", client, "metrics", metrics, "peer", peer);
            for (HttpCase each : cases) {
                if (different.containsKey(each.id())) continue;
                compared++;
                compare(each, ports.getOrDefault(each.listener(), client));
            }
        }
    }

    /**
     * Waits until the cluster and storage versions are decided, as they were when recording began. The peer port
     * reports them regardless of flags.
     */
    private static void awaitVersion(int port) {
        Waiting.untilText("\"storage\":\"3.7.0\"", VERSIONS_MAX, () -> Http1.text(port, "/version"));
    }

    private void identify(int port) throws IOException {
        Exchange members = Http1.exchange(port, "POST", "/v3/cluster/member/list", Map.of(), new byte[0]);
        Matcher ids = Pattern.compile("\"cluster_id\":\"(\\d+)\", ?\"member_id\":\"(\\d+)\"")
                .matcher(members.text());
        if (!ids.find()) return; // without a gateway, responses contain no ids anyway
        placeholders.set("CLUSTER_ID", ids.group(1));
        placeholders.set("MEMBER_ID", ids.group(2));
        placeholders.set("CLUSTER_ID_HEX", Long.toHexString(Long.parseUnsignedLong(ids.group(1))));
        placeholders.set("MEMBER_ID_HEX", Long.toHexString(Long.parseUnsignedLong(ids.group(2))));
    }

    private void compare(HttpCase expected, int port) throws IOException {
        Map<String, String> headers = new TreeMap<>();
        expected.headers().forEach((name, value) -> headers.put(name, placeholders.filled(value)));
        byte[] body = body(expected.body());
        Exchange actual;
        try {
            actual = Http1.exchange(port, expected.method(), placeholders.filled(expected.path()), headers, body);
        } catch (EOFException | SocketException closed) {
            actual = new Exchange(0, Map.of(), Map.of(), new byte[0]);
        }
        if (recording != null) {
            Files.writeString(recording, recorded(expected, actual) + "\n", StandardOpenOption.APPEND);
            return;
        }
        if (actual.status() == 0) {
            if (expected.status() != 0) differences.add(expected.id() + ": the connection was closed");
            return;
        }
        List<String> found = new ArrayList<>();
        if (actual.status() != expected.status()) found.add("status " + actual.status() + " for " + expected.status());
        Map<String, String> recorded = new TreeMap<>(expected.answerHeaders());
        Map<String, String> answered = new TreeMap<>(actual.headers());
        NOT_COMPARED.forEach(name -> {
            recorded.remove(name);
            answered.remove(name);
        });
        if (!placeholders.matches(versioned(recorded.toString()), answered.toString())) {
            found.add("header fields " + answered + " for " + recorded);
        }
        String text = sorted(actual.text());
        // substitute first, since members are sorted by port
        String wanted = sorted(placeholders.filled(versioned(expected.answer())));
        if (!bodyMatches(expected, wanted, text)) found.add("body " + shown(text) + " for " + shown(wanted));
        if (!found.isEmpty()) differences.add(expected.id() + ": " + String.join("; ", found));
    }

    private String recorded(HttpCase request, Exchange answer) {
        for (Map.Entry<String, String> save : request.save().entrySet()) {
            placeholders.set(
                    save.getKey(),
                    Texts.json(answer.text()).requiredAt(save.getValue()).asText());
        }
        String text = placeholders.named(answer.text());
        if (answer.status() == 200 && !text.isEmpty()) {
            if (request.path().startsWith("/metrics")) text = "<METRICS>";
            if (request.path().startsWith("/debug/pprof/")) text = "<PPROF>";
        }
        Map<String, String> headers = new TreeMap<>(answer.headers());
        headers.keySet().removeAll(List.of("date", "connection"));
        headers.replaceAll((_, value) -> placeholders.named(value));
        if (text.startsWith("{\"code\"")) { // it may have lost a space
            headers.replace("content-length", Integer.toString(text.getBytes(StandardCharsets.UTF_8).length));
        }
        return request.answered(answer.status(), headers, text);
    }

    private boolean bodyMatches(HttpCase expected, String wanted, String text) {
        if (wanted.equals("<METRICS>") || wanted.equals("<PPROF>")) return !text.isEmpty();
        if (expected.id().equals("client GET /debug/vars")) {
            return text.matches("(?s)\\{\n\"cmdline\": \\[.*\"raft.status\": \\{.*\\}\n\\}\n");
        }
        if (expected.path().equals("/v3/maintenance/hash")) return text.contains("\"hash\":");
        if (expected.path().equals("/v3/maintenance/snapshot")) return text.contains("\"version\":\"3.7.0\"}}\n");
        return placeholders.matches(wanted, text);
    }

    private byte[] body(String recorded) {
        Matcher large = LARGE.matcher(recorded);
        if (!large.matches()) return placeholders.filled(recorded).getBytes(StandardCharsets.ISO_8859_1);
        byte[] value = new byte[Integer.parseInt(large.group(1))];
        return ("{\"key\":\"Zm9v\",\"value\":\"" + Base64.getEncoder().encodeToString(value) + "\"}")
                .getBytes(StandardCharsets.US_ASCII);
    }

    private String versioned(String text) {
        return text.replace(RECORDED_VERSION, command.version());
    }

    /** Normalizes order, since a probe lists its checks in any order and members are listed by id. */
    private static String sorted(String text) {
        Matcher members = MEMBERS.matcher(text);
        if (members.find()) {
            String[] each = members.group(1).split("(?<=\\}), ?(?=\\{)", -1);
            Arrays.sort(each, Comparator.comparing(member -> member.substring(member.indexOf("peerURLs"))));
            return text.substring(0, members.start(1)) + String.join(",", each) + text.substring(members.end(1));
        }
        if (!text.contains("[+]") && !text.contains("[-]")) return text;
        String[] lines = text.split("\n", -1);
        Arrays.sort(lines);
        return String.join("\n", lines);
    }

    private static String shown(String text) {
        return text.length() > 400 ? text.substring(0, 400) + "…" : text;
    }
}
