package io.binnacle.prove.transcript;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One scenario, with its answers or still without. proof/interop/inputs/README.md describes the format.
 *
 * @param flags the server's flags, in which {@code {dir}} stands for the directory of {@code files}
 * @param files the contents of files that the server reads, by file name
 * @param steps the steps in order; step n of a report is element n - 1
 */
public record Scenario(String name, List<String> flags, Map<String, String> files, List<JsonNode> steps) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern PLAIN_BYTES = Pattern.compile("(?<=\")`([^`\"]*)`(?=\")");

    public Scenario {
        flags = List.copyOf(flags);
        files = Map.copyOf(files);
        steps = List.copyOf(steps);
    }

    public static Scenario read(Path file) throws IOException {
        List<JsonNode> lines = new ArrayList<>();
        for (String line : Files.readAllLines(file)) lines.add(JSON.readTree(inBase64(line)));
        JsonNode head = lines.getFirst();
        List<String> flags = Texts.elements(head.path("flags"));
        Map<String, String> files = Texts.fields(head.path("files"));
        return new Scenario(head.path("scenario").asText(), flags, files, lines.subList(1, lines.size()));
    }

    private static String inBase64(String line) {
        return PLAIN_BYTES
                .matcher(line)
                .replaceAll(
                        text -> Base64.getEncoder().encodeToString(text.group(1).getBytes(StandardCharsets.UTF_8)));
    }

    void write(Path file) throws IOException {
        Stream<JsonNode> head =
                Stream.of(JSON.<JsonNode>valueToTree(Map.of("scenario", name, "flags", flags, "files", files)));
        Files.write(
                file,
                Stream.concat(head, steps.stream()).map(JsonNode::toString).toList());
    }

    /** The sorted names of the scenarios in a directory. */
    public static SortedSet<String> names(Path directory) throws IOException {
        SortedSet<String> names = new TreeSet<>();
        try (var files = Files.newDirectoryStream(directory, "*.jsonl")) {
            for (Path file : files) names.add(String.valueOf(file.getFileName()).replace(".jsonl", ""));
        }
        return names;
    }
}
