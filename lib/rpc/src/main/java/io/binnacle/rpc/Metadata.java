package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The header fields of a call or HTTP message: an immutable list of names and values in arrival order.
 *
 * <p>Names received over HTTP/2 are already lower case; lookups ignore ASCII case. Values hold one char per wire byte
 * (ISO 8859-1), so nothing is lost: {@link #raw} returns the bytes, for example to check whether they are UTF-8. Values
 * of names ending in {@code -bin} are base64, both on the wire and here. Pseudo-headers and gRPC's own protocol fields
 * are excluded.
 */
public final class Metadata {

    public static final Metadata EMPTY = new Metadata(new String[0]);

    private final String[] pairs; // name, value, name, value …

    private Metadata(String[] pairs) {
        this.pairs = pairs;
    }

    public static Metadata of(String... namesAndValues) {
        Check.that(namesAndValues.length % 2 == 0, "metadata name has no value");
        return namesAndValues.length == 0 ? EMPTY : new Metadata(namesAndValues.clone());
    }

    public static Builder builder() {
        return new Builder();
    }

    /** These fields followed by others. */
    public Metadata and(Metadata others) {
        if (pairs.length == 0) return others;
        if (others.pairs.length == 0) return this;
        String[] joined = Arrays.copyOf(pairs, pairs.length + others.pairs.length);
        System.arraycopy(others.pairs, 0, joined, pairs.length, others.pairs.length);
        return new Metadata(joined);
    }

    public int size() {
        return pairs.length / 2;
    }

    public String name(int index) {
        return pairs[2 * index];
    }

    public String value(int index) {
        return pairs[2 * index + 1];
    }

    /** The first value of a name; null if there is none. */
    public @Nullable String get(String name) {
        for (int at = 0; at < pairs.length; at += 2) {
            if (pairs[at].equalsIgnoreCase(name)) return pairs[at + 1];
        }
        return null;
    }

    /** All values of a name, in order. */
    public List<String> all(String name) {
        List<String> values = new ArrayList<>(2);
        for (int at = 0; at < pairs.length; at += 2) {
            if (pairs[at].equalsIgnoreCase(name)) values.add(pairs[at + 1]);
        }
        return values;
    }

    /** The bytes of the first value of a name, as on the wire; null if there is none. */
    public @Nullable Bytes raw(String name) {
        String value = get(name);
        return value == null ? null : Bytes.of(value.getBytes(StandardCharsets.ISO_8859_1));
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder("{");
        for (int at = 0; at < pairs.length; at += 2) {
            if (at > 0) text.append(", ");
            text.append(pairs[at]).append('=').append(pairs[at + 1]);
        }
        return text.append('}').toString();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Metadata that && Arrays.equals(pairs, that.pairs);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(pairs);
    }

    /** Collects fields. Not thread-safe. */
    public static final class Builder {
        private String[] pairs = new String[8];
        private int used;

        private Builder() {}

        /** Adds a field; names may repeat. */
        public Builder add(String name, String value) {
            if (used == pairs.length) pairs = Arrays.copyOf(pairs, 2 * used);
            pairs[used++] = name;
            pairs[used++] = value;
            return this;
        }

        public Metadata build() {
            return used == 0 ? EMPTY : new Metadata(Arrays.copyOf(pairs, used));
        }
    }
}
