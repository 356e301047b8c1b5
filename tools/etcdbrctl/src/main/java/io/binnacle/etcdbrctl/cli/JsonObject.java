package io.binnacle.etcdbrctl.cli;

import io.binnacle.base.GoJson;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes a JSON object on one line, with its fields in the order they were added. Not thread-safe. */
public final class JsonObject {
    private final StringJoiner fields = new StringJoiner(",", "{", "}");

    /** Adds a string. */
    public JsonObject put(String name, String value) {
        return field(name, quoted(value));
    }

    /** Adds a number. */
    public JsonObject put(String name, long value) {
        return field(name, Long.toString(value));
    }

    /** Adds a boolean. */
    public JsonObject put(String name, boolean value) {
        return field(name, Boolean.toString(value));
    }

    /** Adds an object, or {@code null}. */
    public JsonObject put(String name, @Nullable JsonObject value) {
        return field(name, String.valueOf(value));
    }

    /** Adds an array of objects. */
    public JsonObject objects(String name, List<JsonObject> values) {
        return array(name, values.stream().map(JsonObject::toString));
    }

    /** Adds an array of strings. */
    public JsonObject texts(String name, List<String> values) {
        return array(name, values.stream().map(JsonObject::quoted));
    }

    private JsonObject array(String name, Stream<String> elements) {
        return field(name, elements.collect(Collectors.joining(",", "[", "]")));
    }

    private JsonObject field(String name, String json) {
        fields.add(quoted(name) + ":" + json);
        return this;
    }

    private static String quoted(String text) {
        return GoJson.quote(new StringBuilder(), text).toString();
    }

    @Override
    public String toString() {
        return fields.toString();
    }
}
