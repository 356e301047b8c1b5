package io.binnacle.cloud.bucket;

import io.binnacle.base.text.GoNumbers;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The values that a store's client is built from. They are read again and compared to notice a change.
 *
 * @param origin the file, directory or variables that they came from, for messages
 * @param values by the names of credential files, in any case
 */
public record Credentials(String origin, Map<String, String> values) {

    /** Copies the values that are not blank. */
    public Credentials {
        Map<String, String> copy = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        values.forEach((name, value) -> {
            if (!value.isBlank()) copy.put(name, value);
        });
        values = Collections.unmodifiableMap(copy);
    }

    /** A copy in which a missing value is filled in. */
    public Credentials withDefault(String name, String value) {
        return withDefaults(new Credentials(origin, Map.of(name, value)));
    }

    /** A copy in which all missing values are filled in. */
    public Credentials withDefaults(Credentials others) {
        Map<String, String> more = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        more.putAll(others.values);
        more.putAll(values);
        return new Credentials(values.isEmpty() ? others.origin : origin, more);
    }

    public boolean has(String name) {
        return values.containsKey(name);
    }

    /** An optional value. */
    public String get(String name, String otherwise) {
        return values.getOrDefault(name, otherwise);
    }

    /** A required value. */
    public String get(String name) throws IOException {
        if (!has(name)) throw invalid(name + " is missing");
        return get(name, "");
    }

    /** A required value that becomes part of a host name or path. */
    public String word(String name) throws IOException {
        if (!get(name).matches("[\\w.-]+")) throw invalid(name + " may hold only letters, digits, dots and dashes");
        return get(name);
    }

    /** An optional boolean. */
    public boolean isOn(String name) throws IOException {
        try {
            return GoNumbers.parseBool(get(name, "false"));
        } catch (GoNumbers.Malformed e) {
            throw invalid(name + " must be true or false");
        }
    }

    /** The error for a flaw, which must not quote a value. */
    public IOException invalid(String flaw) {
        return new IOException("invalid credentials in " + origin + ": " + flaw);
    }

    @Override
    public String toString() {
        return "credentials in " + origin;
    }
}
