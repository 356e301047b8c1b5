package io.binnacle.base.json;

import io.binnacle.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A JSON object on one line, with its fields in the order they were added. Not thread-safe. */
public final class JsonObject {
    private final JsonWriter json = new JsonWriter(new StringBuilder()).open('{');

    /** An array of objects, strings or numbers, as JSON. */
    public static String array(List<?> elements) {
        return new JsonWriter(new StringBuilder()).value(elements).toString();
    }

    public JsonObject put(String name, String value) {
        return field(name, value);
    }

    public JsonObject put(String name, long value) {
        return field(name, value);
    }

    public JsonObject put(String name, boolean value) {
        return field(name, value);
    }

    /** Adds an object, or {@code null}. */
    public JsonObject put(String name, @Nullable JsonObject value) {
        return field(name, value);
    }

    /** Adds an array of objects, strings or numbers, or {@code null}. */
    public JsonObject list(String name, @Nullable List<?> elements) {
        return field(name, elements);
    }

    /** Adds an unsigned number, such as an id. */
    public JsonObject unsigned(String name, long value) {
        return encoded(name, Long.toUnsignedString(value));
    }

    /** Adds a value that is already JSON. */
    public JsonObject encoded(String name, String value) {
        json.name(name).next().append(value);
        return this;
    }

    /** Adds the fields of an object that is already compact JSON. */
    public JsonObject fieldsOf(String object) {
        if (!object.equals("{}")) json.next().append(object, 1, object.length() - 1);
        return this;
    }

    private JsonObject field(String name, @Nullable Object value) {
        json.field(name, value);
        return this;
    }

    /** The object in UTF-8. */
    public Bytes toBytes() {
        return Bytes.utf8(toString());
    }

    @Override
    public String toString() {
        return json + "}";
    }
}
