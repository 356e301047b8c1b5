package io.binnacle.prove.process;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.yaml.YamlText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Reads and writes files, resources, JSON and YAML. Any failure ends the proof. Thread-safe. */
public final class Texts {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Texts() {}

    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Also creates the directory. */
    public static Path write(Path file, String text) {
        try {
            Files.createDirectories(file.resolveSibling(""));
            return Files.writeString(file, text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String resource(Class<?> beside, String name) {
        try (InputStream in = Objects.requireNonNull(beside.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static JsonNode json(Path file) {
        return json(read(file));
    }

    /** The fields of a JSON object as text, in their order. */
    public static Map<String, String> fields(JsonNode object) {
        Map<String, String> fields = new LinkedHashMap<>();
        object.forEachEntry((name, value) -> fields.put(name, value.asText()));
        return fields;
    }

    /** The elements of a JSON array as text. */
    public static List<String> elements(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    public static JsonNode yaml(String text) {
        try {
            return json(JSON.writeValueAsString(YamlText.read(text)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
