package io.binnacle.kubernetes;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A part of a decoded value, in JSON's terms. On a missing part or one of another kind, accessors return something
 * empty. Immutable.
 */
public sealed interface Node {

    /** Named fields, in the order in which they were read. Takes ownership of the map. */
    record Mapping(Map<String, Node> fields) implements Node {
        public Mapping {
            fields = Collections.unmodifiableMap(fields);
        }

        public Mapping with(String name, Node value) {
            Map<String, Node> copy = new LinkedHashMap<>(fields);
            copy.put(name, value);
            return new Mapping(copy);
        }

        public Mapping without(String name) {
            Map<String, Node> copy = new LinkedHashMap<>(fields);
            copy.remove(name);
            return new Mapping(copy);
        }
    }

    /** Elements in order. */
    record Sequence(List<Node> elements) implements Node {
        public Sequence {
            elements = List.copyOf(elements);
        }
    }

    /** A string. */
    record Text(String text) implements Node {}

    /** A number or a boolean, as JSON writes it. Text keeps the integers that a double would round. */
    record Literal(String text) implements Node {}

    /** JSON's null, which also stands for a missing part. */
    record Null() implements Node {}

    default Map<String, Node> fields() {
        return Map.of();
    }

    default List<Node> elements() {
        return List.of();
    }

    /** The text of a string, number or boolean. */
    default String text() {
        return "";
    }

    /** The part that these field names lead to. */
    default Node get(String... path) {
        Node node = this;
        for (String name : path) node = node.fields().getOrDefault(name, new Null());
        return node;
    }

    default Node element(int index) {
        return index < elements().size() ? elements().get(index) : new Null();
    }

    /** Whether this is neither null nor missing. */
    default boolean exists() {
        return !(this instanceof Null);
    }

    /** The value of a 64-bit integer; 0 for anything else. */
    default long whole() {
        try {
            return this instanceof Literal ? Long.parseLong(text()) : 0;
        } catch (NumberFormatException other) {
            return 0; // as documented
        }
    }

    /** The value of an RFC 3339 time; null for anything else. */
    default @Nullable Instant time() {
        try {
            // Java also reads years with a sign, on which arithmetic can overflow.
            return !text().isEmpty() && Character.isDigit(text().charAt(0)) ? Instant.parse(text()) : null;
        } catch (DateTimeParseException other) {
            return null; // as documented
        }
    }
}
