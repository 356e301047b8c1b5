package io.binnacle.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.binnacle.base.SharedFolder;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.discovery.Founders;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.EtcdFlags;
import io.binnacle.etcd.flags.FlagError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.flags.Flags.Support;
import io.binnacle.etcd.log.LineFormat;
import io.binnacle.etcd.log.LogSettings;
import io.binnacle.etcd.log.Logs;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.slowrequests.CapturedLog;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Flags, environment and configuration file are handled as in real etcd, up to the log line that reports the
 * configuration.
 */
class StartupTest {

    /**
     * Cases whose outcome is decided after flag parsing or by the machine: the default route's address, and a panic
     * while serving.
     */
    private static final Set<String> NOT_OF_FLAGS = Set.of("default-host2", "corrupt-neg");

    /** Flags from etcd 3.5 and 3.6 that 3.7 rejects. */
    private static final Set<String> TAKEN_HERE = Set.of("removed-experimental", "removed-enable-v2", "removed-proxy");

    private final List<String> differing = new ArrayList<>();
    private int compared;
    private int later;

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    private Path directory;

    @AfterEach
    void logAsBefore() throws Exception {
        Logs.setUp(LogSettings.BUILT_IN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"startup", "config-file"})
    void everyRecordedStartIsConfiguredOrRefusedAsByEtcd(String recording) throws Exception {
        List<JsonNode> rows = SharedFolder.jsonLines("golden/server/" + recording + ".jsonl");
        for (JsonNode row : rows) check(row);
        System.out.println(recording + ": " + (compared - differing.size()) + " of " + rows.size() + " equal, " + later
                + " decided after the configuration");
        assertThat(differing).isEmpty();
        assertThat(compared + later).isEqualTo(rows.size());
    }

    private void check(JsonNode row) throws IOException {
        Files.writeString(directory.resolve("x"), "junk");
        for (Map.Entry<String, JsonNode> file : row.path("files").properties()) {
            write(file.getKey(), file.getValue().asText());
        }
        if (row.path("yaml").isTextual()) {
            write(
                    "c.yaml",
                    (row.path("yaml_base").asBoolean() ? baseFile() : "")
                            + row.get("yaml").asText());
        }
        String recorded = TAKEN_HERE.contains(row.get("id").asText()) ? "started" : recordedOutcome(row);
        if (recorded == null || NOT_OF_FLAGS.contains(row.get("id").asText())) {
            later++;
            return;
        }
        compared++;
        Configured configured = configure(arguments(row), environment(row));
        if (!configured.outcome().equals(recorded)) {
            differing.add(row.get("id").asText() + " " + arguments(row) + environment(row) + ": " + configured.outcome()
                    + "\n  etcd: " + recorded);
        } else if (configured.config() != null && row.has("start_line_diff")) {
            compareStartLine(row, configured.config());
        }
    }

    private void write(String name, String text) throws IOException {
        Files.writeString(directory.resolve(name), filled(text));
    }

    private static String baseFile() {
        StringBuilder yaml = new StringBuilder();
        for (String[] flag : base()) {
            yaml.append(flag[0]).append(": ").append(flag[1]).append('\n');
        }
        return yaml.toString();
    }

    private record Configured(String outcome, @Nullable ServerConfig config) {}

    private Configured configure(List<String> arguments, Map<String, String> environment) {
        try {
            Flags flags = Flags.parse(arguments);
            if (flags.helpAsked()) return new Configured("help", null);
            if (flags.strays().isEmpty() && flags.bool("version", false)) return new Configured("version", null);
            ServerConfig config = Etcd.configure(flags, environment, settings -> Logs.setUp(settings));
            return new Configured("started", config);
        } catch (FlagError wrong) {
            return new Configured("2 " + wrong.getMessage(), null);
        } catch (ConfigError wrong) {
            String why = String.valueOf(wrong.getMessage());
            return new Configured(
                    wrong.exitCode() + " " + (wrong.kind() == ConfigError.Kind.PANIC ? "panic: " : "") + why, null);
        }
    }

    private List<String> arguments(JsonNode row) {
        List<String> arguments = new ArrayList<>();
        if (row.path("base").asBoolean()) {
            List<String> dropped = new ArrayList<>();
            row.path("drop").forEach(name -> dropped.add(name.asText()));
            for (String[] flag : base()) {
                if (!dropped.contains(flag[0])) arguments.add("--" + flag[0] + "=" + filled(flag[1]));
            }
        }
        row.path("argv").forEach(argument -> arguments.add(filled(argument.asText())));
        return arguments;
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

    private Map<String, String> environment(JsonNode row) {
        Map<String, String> environment = new TreeMap<>();
        for (Map.Entry<String, JsonNode> each : row.path("env").properties()) {
            environment.put(each.getKey(), filled(each.getValue().asText()));
        }
        return environment;
    }

    private String filled(String text) {
        return text.replace("<CLIENT_PORT>", "20001")
                .replace("<PEER_PORT>", "20002")
                .replace("<METRICS_PORT>", "16102")
                .replace("<HTTP_PORT>", "16103")
                .replace("<OTHER_PORT>", "20005")
                .replace("<DEAD_PORT>", "20006")
                .replace("<DIR>", directory.toString())
                .replace("<PKI>", directory.resolve("pki").toString());
    }

    /** The outcome as far as the configuration determines it; null if startup failed at a later stage. */
    private @Nullable String recordedOutcome(JsonNode row) {
        if (row.path("started").asBoolean()) return "started";
        int exit = row.path("exit").asInt(-1);
        if (exit == -1) return "started"; // kept running but never became ready
        JsonNode first = row.path("stderr").path(0);
        if (first.asText().startsWith("unexpected error")) return "1 " + filled(first.asText());
        if (exit == 0) return row.path("stdout").asText().startsWith("etcd Version") ? "version" : "help";
        for (JsonNode line : row.path("stderr")) {
            String message = line.path("msg").asText();
            if (exit == 2 && line.isTextual()) return "2 " + filled(line.asText());
            if (message.equals("failed to verify flags")) {
                return "1 " + asOfPinnedGo(filled(line.get("error").asText()));
            }
            if (message.startsWith("conflicting environment variable")) return "1 " + message;
            if (message.equals("Initialize and start etcd server")
                    || message.equals("server has already been initialized")) {
                return null;
            }
        }
        return null;
    }

    /** Older recordings are of an etcd whose Go also named the structs around a key of the wrong type. */
    private static String asOfPinnedGo(String error) {
        return error.replaceFirst("struct field \\w+[.](Config|configJSON)[.]", "struct field .")
                .replace("logRotationConfig.Logger.", "logRotationConfig.");
    }

    private void compareStartLine(JsonNode row, ServerConfig config) throws IOException {
        JsonNode line = startLine(config);
        for (Map.Entry<String, JsonNode> field : row.get("start_line_diff").properties()) {
            JsonNode ours = line.path(field.getKey());
            String theirs = filled(field.getValue().toString());
            if (ours.toString().equals(theirs)) continue;
            // Binnacle logs directories as absolute paths, however they were given.
            boolean relative = field.getKey().endsWith("-dir")
                    && ours.asText().endsWith(field.getValue().asText());
            boolean awaitedField = ours.isMissingNode() && field.getKey().startsWith("auto-compaction");
            if (!relative && !awaitedField) {
                differing.add(row.get("id").asText() + " " + field.getKey() + ": " + ours + "\n  etcd: " + theirs);
            }
        }
    }

    private static JsonNode startLine(ServerConfig config) throws IOException {
        CapturedLog appender = new CapturedLog(StartLine.class.getName(), Level.INFO);
        try (appender) {
            StartLine.log(
                    config,
                    false,
                    config.discovery().byRecords() ? Founders.ofOld(config) : Founders.of(config),
                    "",
                    config.ops().autoCompaction());
            byte[] line = LineFormat.json(appender.list.getFirst());
            return JsonMapper.builder().build().readTree(new String(line, StandardCharsets.UTF_8));
        } catch (StartError unreadable) {
            throw new AssertionError(unreadable);
        }
    }

    @Test
    void harmlessFlagsAreTakenAndNamed() throws Exception {
        Flags flags = Flags.parse(List.of("--memory-mlock", "--v=3", "--max-wals=2"));

        assertThat(flags.harmless()).containsExactly("memory-mlock");
        assertThat(EtcdFlags.all().values())
                .extracting(Flags.Definition::support)
                .contains(Support.HARMLESS);
    }
}
