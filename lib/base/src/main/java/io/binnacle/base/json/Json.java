package io.binnacle.base.json;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A JSON tree for the small documents that members store and exchange. On a missing value or one of another kind,
 * accessors return absent, empty, false or null. Immutable.
 *
 * @param text a string's contents, or the source text of a number or literal
 * @param fields in document order
 */
public record Json(Kind kind, String text, List<Json> elements, Map<String, Json> fields) {

    /** The type of a value. */
    public enum Kind {
        ABSENT,
        NULL,
        BOOLEAN,
        NUMBER,
        STRING,
        /** Elements in order. */
        ARRAY,
        /** Named fields. */
        OBJECT
    }

    /** Bounds the stack depth that a sender can force. Our own documents nest at most three levels. */
    private static final int DEPTH_MAX = 64;

    private static final Json ABSENT = new Json(Kind.ABSENT, "", List.of(), Map.of());

    /**
     * Parses one document.
     *
     * @throws BadJson if the JSON is invalid, with the message of Go's {@code json.Unmarshal}, or is nested too deeply
     */
    public static Json parse(Bytes text) throws BadJson {
        JsonValues values = new JsonValues(Integer.MAX_VALUE);
        values.feed(text);
        values.ended();
        Bytes document = switch (values.next()) {
            case JsonValues.Value(Bytes json) -> json;
            case JsonValues.Broken(String reason)
            when !reason.equals(JsonValues.CUT_SHORT) -> throw new BadJson(reason);
            default -> throw new BadJson("unexpected end of JSON input");
        };
        checkEnd(text, document.length());
        return value(new JsonText(document), 0);
    }

    /** Only whitespace may surround the document. */
    private static void checkEnd(Bytes text, int documentBytes) throws BadJson {
        int at = 0;
        while (JsonValues.isBlank(text.at(at))) at++;
        for (at += documentBytes; at < text.length(); at++) {
            int c = text.at(at) & 0xff;
            if (!JsonValues.isBlank(c)) {
                throw new BadJson("invalid character " + JsonValues.quoted(c) + " after top-level value");
            }
        }
    }

    private static Json value(JsonText text, int depth) throws BadJson {
        if (depth > DEPTH_MAX) throw new BadJson("exceeded max depth");
        int first = text.peek();
        return switch (first) {
            case '{' -> object(text, depth);
            case '[' -> array(text, depth);
            case '"' -> new Json(Kind.STRING, text.string(), List.of(), Map.of());
            case 't', 'f' -> new Json(Kind.BOOLEAN, text.token(), List.of(), Map.of());
            case 'n' -> new Json(Kind.NULL, text.token(), List.of(), Map.of());
            default -> new Json(Kind.NUMBER, text.token(), List.of(), Map.of());
        };
    }

    private static Json object(JsonText text, int depth) throws BadJson {
        Map<String, Json> fields = new LinkedHashMap<>();
        text.take();
        // the last duplicate wins, as in Go
        while (text.peek() != '}') fields.put(text.string(), value(text, depth + 1));
        text.take();
        return new Json(Kind.OBJECT, "", List.of(), Collections.unmodifiableMap(fields));
    }

    private static Json array(JsonText text, int depth) throws BadJson {
        List<Json> elements = new ArrayList<>();
        text.take();
        while (text.peek() != ']') elements.add(value(text, depth + 1));
        text.take();
        return new Json(Kind.ARRAY, "", List.copyOf(elements), Map.of());
    }

    public Json get(String name) {
        return fields.getOrDefault(name, ABSENT);
    }

    /** The text of each element. */
    public List<String> texts() {
        return elements.stream().map(Json::text).toList();
    }

    public boolean isTrue() {
        return kind == Kind.BOOLEAN && text.equals("true");
    }

    /**
     * The value as a signed 64-bit integer; null if it is not a number, has a fraction or exponent, or is out of range.
     */
    public @Nullable Long whole() {
        if (kind != Kind.NUMBER) return null;
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException other) {
            return null; // as documented
        }
    }

    /** The whole number in a field of this object; 0 if it has none. */
    public long wholeOrZero(String field) {
        return Objects.requireNonNullElse(get(field).whole(), 0L);
    }
}
