package io.binnacle.prove.programs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Writes down how the starts of real etcd went, for {@link StartupIT}. The first start must be the plain one. */
final class StartRecord {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Duration START_MAX = Duration.ofMinutes(1);

    /** How long a server is watched that is known to neither end nor say that it is ready. */
    private static final Duration WATCH = Duration.ofSeconds(3);

    private final ObjectNode plainStartLine = JSON.createObjectNode();

    /** Adds what the inputs leave out: a case has the base settings, as flags or at the top of its YAML file. */
    static JsonNode withDefaults(JsonNode input) {
        ObjectNode row = (ObjectNode) input;
        row.put("base", row.path("base").asBoolean(!row.has("yaml")));
        row.put("yaml_base", row.path("yaml_base").asBoolean(true));
        if (row.has("yaml") && !row.has("argv")) row.putArray("argv").add("--config-file=<DIR>/c.yaml");
        return row;
    }

    /** Waits until the process ends or serves, and ends it. {@code named} puts placeholders for ports and paths. */
    void fill(ObjectNode row, Process process, Path out, Path err, UnaryOperator<String> named)
            throws IOException, InterruptedException {
        long deadline = System.nanoTime() + (row.has("never_ready") ? WATCH : START_MAX).toNanos();
        boolean started = false;
        while (!started && System.nanoTime() < deadline && !process.waitFor(50, TimeUnit.MILLISECONDS)) {
            started = Files.readString(err).contains("ready to serve client requests");
        }
        row.put("started", started);
        if (!process.isAlive()) row.put("exit", process.exitValue());
        process.destroyForcibly().waitFor();
        if (!started && !row.has("exit") && !row.has("never_ready")) throw new AssertionError("no end: " + row);
        row.put("stdout", Files.readString(out));
        ArrayNode stderr = row.putArray("stderr");
        for (String line : named.apply(Files.readString(err)).lines().toList()) {
            if (line.equals("Usage:")) stderr.add("<USAGE>");
            if (line.equals("Usage:") || line.startsWith("goroutine ")) break;
            JsonNode entry = line.startsWith("{") && line.endsWith("}") ? JSON.readTree(line) : stderr.textNode(line);
            if (entry.path("msg").asText().equals("starting an etcd server")) {
                noteChanges(((ObjectNode) entry).without("ts"), row);
            } else if (!List.of("raft", "bbolt").contains(entry.path("logger").asText())) {
                stderr.add(entry);
            }
        }
    }

    private void noteChanges(ObjectNode startLine, ObjectNode row) {
        if (plainStartLine.isEmpty()) plainStartLine.setAll(startLine);
        startLine.properties().stream()
                .filter(field -> !field.getValue().equals(plainStartLine.get(field.getKey())))
                .forEach(field -> row.withObject("/start_line_diff").set(field.getKey(), field.getValue()));
    }
}
