package io.binnacle.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.Check;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The messages of Kubernetes' built-in kinds, from {@code schema.txt}. Loaded on first use, and never changed. */
final class Schema {

    /** What one value of a field is. */
    enum Type {
        STRING,
        BOOL,
        INT,
        BYTES,
        TIME,
        MICROTIME,
        QUANTITY,
        INTORSTRING,
        /** A message around the bytes of a JSON document. */
        JSON,
        /** A message around a list of strings. */
        STRINGS,
        MESSAGE
    }

    /** How many values a field has. */
    enum Shape {
        ONE(""),
        POINTER("*"),
        LIST("[]"),
        MAP("{}");

        private final String prefix;

        Shape(String prefix) {
            this.prefix = prefix;
        }
    }

    /** When Go's JSON leaves a field out. */
    enum Omission {
        NEVER,
        OMITEMPTY,
        OMITZERO
    }

    /** One row of the table. The message is empty unless the type is {@link Type#MESSAGE}. */
    record Field(int number, String name, Shape shape, Type type, Map<Integer, Field> message, Omission omission) {
        /** Whether JSON shows the fields of this message as fields of its parent. */
        boolean isEmbedded() {
            return name.equals("-");
        }
    }

    private static final Map<String, Map<Integer, Field>> MESSAGES = load();

    private Schema() {}

    /** The fields of a kind by number, or null if it is unknown. */
    static @Nullable Map<Integer, Field> kind(String apiVersion, String kind) {
        return MESSAGES.get(apiVersion + "." + kind);
    }

    static Map<Integer, Field> objectMeta() {
        return Check.present(kind("meta.k8s.io/v1", "ObjectMeta"));
    }

    private static Map<String, Map<Integer, Field>> load() {
        Map<String, Map<Integer, Field>> messages = new HashMap<>();
        Map<Integer, Field> message = new HashMap<>();
        for (String line : table().split("\n", -1)) {
            if (line.startsWith(" ")) {
                Field field = field(line.substring(1).split(" ", -1), messages);
                message.put(field.number(), field);
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                message = message(line, messages);
            }
        }
        return messages;
    }

    /** A row may name a message before the table lists it. */
    private static Map<Integer, Field> message(String name, Map<String, Map<Integer, Field>> messages) {
        return messages.computeIfAbsent(name, absent -> new LinkedHashMap<>());
    }

    private static Field field(String[] words, Map<String, Map<Integer, Field>> messages) {
        Shape shape = Shape.ONE;
        for (Shape each : Shape.values()) {
            if (words[2].startsWith(each.prefix)) shape = each;
        }
        String type = words[2].substring(shape.prefix.length());
        boolean isMessage = type.contains(".");
        return new Field(
                Integer.parseInt(words[0]),
                words[1],
                shape,
                isMessage ? Type.MESSAGE : Type.valueOf(type.toUpperCase(Locale.ROOT)),
                isMessage ? message(type, messages) : Map.of(),
                words.length > 3 ? Omission.valueOf(words[3].toUpperCase(Locale.ROOT)) : Omission.NEVER);
    }

    private static String table() {
        try (InputStream in = Check.present(Schema.class.getResourceAsStream("schema.txt"))) {
            return new String(in.readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException("read the schema from the program's jar", e);
        }
    }
}
