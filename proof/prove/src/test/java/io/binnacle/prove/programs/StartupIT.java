package io.binnacle.prove.programs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.base.FullTest;
import io.binnacle.prove.Recording;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Replays startups recorded from real etcd against our server process, expecting the same exit code and the same text
 * in every warning, error and final line. Covers the cases that exit; {@code -Dstartup.all=true} adds those that the
 * flags alone decide.
 */
final class StartupIT {
    private static final Duration END_MAX = Duration.ofMinutes(1);
    private static final Set<String> LEVELS = Set.of("warn", "error", "fatal", "panic");

    /** Lines specific to one implementation, mostly about components shutting down. */
    private static final Set<String> OWN_LINES = Set.of(
            "setting up serving from embedded etcd failed.",
            "closing client listener",
            "stopped publish because server is stopping",
            "failed to publish local member to cluster through raft",
            "Running http and grpc server on single port. This is not recommended for production.",
            "unknown key in the configuration file; ignored",
            "simple token is not cryptographically signed",
            "the flag has no effect in this release",
            "the feature gate has no effect in this release");

    /** Cases known to differ, with reasons in docs/compat.md. This list may only shrink. */
    private static final Set<String> DIFFERENT =
            Set.of("cluster-unresolvable", "corrupt-neg", "peer-and-client-same", "urls-dup");

    private static final Pattern NAME_SERVER = Pattern.compile(" on (<DNS_SERVER>|[0-9.]+:\\d+):");

    private final Map<String, String> places = new LinkedHashMap<>();
    private final List<String> differing = new ArrayList<>();
    private final StartRecord record = new StartRecord();

    @Test
    @FullTest
    void recordedStartsEndWithTheSameCodeAndTheSameWords(@TempDir Path temp) throws Exception {
        ServerCommand server = Recording.server();
        boolean all = Boolean.getBoolean("startup.all");
        String only = System.getProperty("startup.case", "");
        int compared = 0;
        for (String file : List.of("startup.jsonl", "config-file.jsonl")) {
            for (String line : Recording.read(file)) {
                JsonNode row = Texts.json(line);
                boolean ends =
                        !row.path("started").asBoolean() && row.path("exit").isInt();
                boolean wanted = only.isEmpty()
                        ? ends && (all || isDecidedLate(row))
                        : only.equals(row.get("id").asText());
                if (!wanted && !Recording.isOn()) continue;
                compared++;
                Path directory = Files.createDirectory(temp.resolve(file + compared));
                check(Recording.isOn() ? StartRecord.withDefaults(row) : row, server, directory);
                if (Recording.isOn()) Recording.append(file, List.of(row.toString()));
                Directories.delete(directory);
            }
        }
        differing.forEach(System.out::println);
        System.out.println(
                "recorded starts as processes: " + (compared - differing.size()) + " of " + compared + " equal");
        Set<String> unexpected = new TreeSet<>();
        for (String different : differing) unexpected.add(different.split(" ", 2)[0]);
        unexpected.removeAll(DIFFERENT);
        assertThat(unexpected).isEmpty();
    }

    /** The other cases are decided by flags and files alone, and are covered by the server module's own tests. */
    private static boolean isDecidedLate(JsonNode row) {
        for (JsonNode line : row.path("stderr")) {
            if (line.path("msg").asText().equals("failed to verify flags")) return false;
        }
        return row.path("stderr").path(0).isObject();
    }

    private void check(JsonNode row, ServerCommand server, Path directory) throws IOException, InterruptedException {
        places.clear();
        // Ascending as in StartupTest, since etcd sorts URLs.
        Iterator<Integer> ports =
                Stream.generate(ServerSetup::freePort).limit(6).sorted().iterator();
        for (String port : List.of("METRICS", "HTTP", "CLIENT", "PEER", "OTHER", "DEAD")) {
            places.put("<" + port + "_PORT>", ports.next().toString());
        }
        places.put("<DIR>", directory.toString());
        String id = row.get("id").asText();
        prepare(id, row, directory);
        try (@Nullable ServerSocket _ = taken(id)) {
            List<String> command = new ArrayList<>(server.command());
            command.addAll(arguments(row));
            Path out = directory.resolve("stdout");
            Path err = directory.resolve("stderr");
            ProcessBuilder builder = new ProcessBuilder(command)
                    .directory(directory.toFile())
                    .redirectOutput(out.toFile())
                    .redirectError(err.toFile());
            builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
            Texts.fields(row.path("env"))
                    .forEach((name, value) -> builder.environment().put(name, filled(value)));
            Process process = builder.start();
            if (Recording.isOn()) {
                record.fill((ObjectNode) row, process, out, err, this::named);
                return;
            }
            boolean ended = process.waitFor(END_MAX.toSeconds(), TimeUnit.SECONDS);
            if (!ended) process.destroyForcibly().waitFor();
            String exit = ended ? Integer.toString(process.exitValue()) : "still running";
            compare(id, row, exit, Files.readAllLines(err));
        }
    }

    private void compare(String id, JsonNode row, String exit, List<String> lines) {
        Set<String> expected = new TreeSet<>();
        for (JsonNode line : row.path("stderr")) take(expected, line);
        Set<String> actual = new TreeSet<>();
        boolean plainExpected =
                !row.path("stderr").isEmpty() && row.path("stderr").path(0).isTextual();
        for (String line : lines) {
            JsonNode json = line.startsWith("{") ? Texts.json(line) : null;
            if (json != null) {
                take(actual, json);
            } else if (plainExpected && actual.isEmpty()) {
                actual.add(line);
            }
        }
        if (plainExpected) {
            String first = row.path("stderr").path(0).asText();
            expected.clear();
            if (!first.equals("<USAGE>")) expected.add(filled(first));
        }
        for (JsonNode line : row.path("stderr")) { // a panic is one log line here, but Go's panic text in etcd
            if (line.asText().startsWith("panic: ")
                    && expected.stream().noneMatch(each -> each.startsWith("panic: "))) {
                expected.add(filled(line.asText()));
            }
        }
        if (!exit.equals(row.get("exit").asText()) || !actual.equals(expected)) {
            differing.add(id + " ended with " + exit + " instead of " + row.get("exit") + "\n    ours: " + actual
                    + "\n    etcd: " + expected);
        }
    }

    private void take(Set<String> lines, JsonNode line) {
        if (!LEVELS.contains(line.path("level").asText())
                || OWN_LINES.contains(line.path("msg").asText())) {
            return;
        }
        lines.add(line.get("level").asText() + ": " + filled(line.path("msg").asText())
                + (line.has("error")
                        ? " | "
                                + NAME_SERVER
                                        .matcher(filled(line.get("error").asText()))
                                        .replaceAll(" on the name server:")
                        : ""));
    }

    private static void prepare(String id, JsonNode row, Path directory) throws IOException {
        if (row.path("setup").asText().contains("junk")) {
            if (!id.startsWith("cert-missing") && !id.endsWith("cert-missing"))
                Texts.write(directory.resolve("x"), "junk");
            Texts.write(directory.resolve("y"), "junk");
        }
        Path data = directory.resolve("data");
        switch (id) {
            case "datadir-is-file" -> Files.writeString(data, "");
            case "datadir-proxy" -> Files.createDirectories(data.resolve("proxy"));
            case "datadir-both" -> {
                Files.createDirectories(data.resolve("proxy"));
                Files.createDirectories(data.resolve("member"));
            }
            case "db-junk" -> {
                Files.createDirectories(data.resolve("member/snap"));
                Files.writeString(data.resolve("member/snap/db"), "junk");
                for (String each : List.of("", "member", "member/snap")) {
                    Files.setPosixFilePermissions(data.resolve(each), PosixFilePermissions.fromString("rwxr-xr-x"));
                }
            }
            default -> {}
        }
    }

    private @Nullable ServerSocket taken(String id) throws IOException {
        if (!id.endsWith("-port-in-use")) return null;
        String port = "<" + id.substring(0, id.indexOf('-')).toUpperCase(java.util.Locale.ROOT) + "_PORT>";
        ServerSocket socket = new ServerSocket();
        socket.bind(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), Integer.parseInt(String.valueOf(places.get(port)))));
        return socket;
    }

    private List<String> arguments(JsonNode row) throws IOException {
        for (Map.Entry<String, JsonNode> file : row.path("files").properties()) {
            write(file.getKey(), file.getValue().asText());
        }
        if (row.path("yaml").isTextual()) {
            StringBuilder yaml = new StringBuilder();
            if (row.path("yaml_base").asBoolean()) {
                for (String[] flag : base()) {
                    yaml.append(flag[0]).append(": ").append(flag[1]).append('\n');
                }
            }
            write("c.yaml", yaml + row.get("yaml").asText());
        }
        List<String> arguments = new ArrayList<>();
        if (row.path("base").asBoolean()) {
            List<String> dropped = Texts.elements(row.path("drop"));
            for (String[] flag : base()) {
                if (!dropped.contains(flag[0])) arguments.add("--" + flag[0] + "=" + filled(flag[1]));
            }
        }
        row.path("argv").forEach(argument -> arguments.add(filled(argument.asText())));
        return arguments;
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(Path.of(String.valueOf(places.get("<DIR>")), name), filled(text));
    }

    private static String[][] base() {
        String client = "http://127.0.0.1:<CLIENT_PORT>";
        String peer = "http://127.0.0.1:<PEER_PORT>";
        return new String[][] {
            {"name", "m1"},
            {"data-dir", "<DIR>/data"},
            {"listen-client-urls", client},
            {"advertise-client-urls", client},
            {"listen-peer-urls", peer},
            {"initial-advertise-peer-urls", peer},
            {"initial-cluster", "m1=" + peer}
        };
    }

    private String named(String text) {
        String named = text;
        for (Map.Entry<String, String> place : places.entrySet()) {
            named = named.replaceAll(Pattern.quote(place.getValue()) + "(?!\\d)", place.getKey());
        }
        return named;
    }

    private String filled(String text) {
        String filled = text;
        for (Map.Entry<String, String> place : places.entrySet()) {
            filled = filled.replace(place.getKey(), place.getValue());
        }
        return filled;
    }
}
