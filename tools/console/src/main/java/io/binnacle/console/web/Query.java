package io.binnacle.console.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The parameters of a request. None of them ever names an endpoint or a file. */
public record Query(Map<String, String> values) {

    static Query ofUrl(@Nullable String encoded) throws Problem {
        Map<String, String> values = new HashMap<>();
        try {
            for (String pair : encoded == null ? new String[0] : encoded.split("&", -1)) {
                String[] parts = pair.split("=", 2);
                values.put(
                        URLDecoder.decode(parts[0], UTF_8), parts.length < 2 ? "" : URLDecoder.decode(parts[1], UTF_8));
            }
        } catch (IllegalArgumentException _) {
            throw Problem.invalid("the query has a malformed % escape");
        }
        return new Query(values);
    }

    /** Reads a JSON object of strings, numbers and booleans. */
    static Query ofJson(Bytes body) throws Problem {
        Json json;
        try {
            json = Json.parse(body);
        } catch (BadJson _) { // its message may quote the body
            throw Problem.invalid("the body is not JSON");
        }
        if (json.kind() != Json.Kind.OBJECT) throw Problem.invalid("the body is not a JSON object");
        Map<String, String> values = new HashMap<>();
        for (Map.Entry<String, Json> field : json.fields().entrySet()) {
            Json.Kind kind = field.getValue().kind();
            if (kind == Json.Kind.OBJECT || kind == Json.Kind.ARRAY) throw Problem.invalid("the body is not flat");
            if (kind != Json.Kind.NULL)
                values.put(field.getKey(), field.getValue().text());
        }
        return new Query(values);
    }

    /** Whether the parameter was given, even if empty. */
    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** A parameter, or the empty text. */
    public String text(String name) {
        return values.getOrDefault(name, "");
    }

    /** A key, which must be given. */
    public Bytes key(String name) throws Problem {
        if (text(name).isEmpty()) throw Problem.invalid(name + " is missing");
        return prefix(name);
    }

    /** A key that may be absent or empty. */
    public Bytes prefix(String name) throws Problem {
        return Keys.parse(text(name));
    }

    /** Whether a parameter is {@code true}. */
    public boolean flag(String name) {
        return text(name).equals("true");
    }

    /** A number from 0 to a limit. */
    public long number(String name, long otherwise, long max) throws Problem {
        String text = text(name);
        if (text.isEmpty()) return otherwise;
        if (text.matches("[0-9]{1,18}") && Long.parseLong(text) <= max) return Long.parseLong(text);
        throw Problem.invalid(name + " must be a number from 0 to " + max);
    }

    /** One of some words; the first if none was given. */
    public String word(String name, String... words) throws Problem {
        if (text(name).isEmpty()) return words[0];
        if (List.of(words).contains(text(name))) return text(name);
        throw Problem.invalid(name + " must be one of " + String.join(", ", words));
    }
}
