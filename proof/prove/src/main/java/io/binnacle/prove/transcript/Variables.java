package io.binnacle.prove.transcript;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Values saved from earlier responses. Not thread-safe. */
final class Variables {
    private static final String BEARER = "Bearer ";

    private final Map<String, String> saved = new HashMap<>();
    private final String recordedVersion;
    private final String version;

    /** The recorded server's version is replaced by that of the server under test; nothing else is. */
    Variables(String recordedVersion, String version) {
        this.recordedVersion = recordedVersion;
        this.version = version;
    }

    void save(JsonNode paths, JsonNode response) {
        paths.properties()
                .forEach(p -> saved.put(
                        p.getKey(), Paths.get(response, p.getValue().asText()).asText()));
    }

    /** A deep copy with every {@code "$name"} replaced by the saved value. */
    JsonNode filled(JsonNode tree) {
        return mapped(tree, this::text);
    }

    /** A deep copy with every saved value replaced by its {@code "$name"}. */
    JsonNode named(JsonNode tree) {
        Map<String, String> names = new HashMap<>();
        saved.forEach((name, value) -> names.put(value, "$" + name));
        return mapped(tree, text -> names.getOrDefault(text, text));
    }

    private static JsonNode mapped(JsonNode tree, UnaryOperator<String> change) {
        return switch (tree) {
            case ObjectNode object -> {
                ObjectNode copy = JsonNodeFactory.instance.objectNode();
                object.properties().forEach(p -> copy.set(p.getKey(), mapped(p.getValue(), change)));
                yield copy;
            }
            case ArrayNode list -> {
                ArrayNode copy = JsonNodeFactory.instance.arrayNode();
                list.forEach(element -> copy.add(mapped(element, change)));
                yield copy;
            }
            default -> tree.isTextual() ? JsonNodeFactory.instance.textNode(change.apply(tree.asText())) : tree;
        };
    }

    private String text(String text) {
        if (text.equals(recordedVersion)) return version;
        if (text.startsWith(BEARER)) {
            return BEARER + text(text.substring(BEARER.length())); // the only case of a variable inside a string
        }
        return text.startsWith("$") ? saved.getOrDefault(text.substring(1), text) : text;
    }
}
