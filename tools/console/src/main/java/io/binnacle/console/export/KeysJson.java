package io.binnacle.console.export;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.RawText;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keys as JSON. An export is an array of objects with a {@code key} and a {@code value} as text, or in {@code …Base64}.
 * etcdctl has Base64 under the plain names, in the array {@code kvs}; jq may have left only that, or its elements.
 */
public final class KeysJson {
    private static final long HEAP_BYTES_MAX = 512 << 20;
    private static final int ENTRY_BYTES = 140;
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final List<String> OF_ETCDCTL = List.of("create_revision", "mod_revision", "version", "lease");

    /** A shorter word, such as "Lyon", is too often the Base64 of a path by chance. */
    private static final int TELLING_CHARS_MIN = 8;

    /** What a file has to import, and what it lacks or is left out of it. */
    public record Contents(NavigableMap<Bytes, Bytes> pairs, List<String> warnings) {}

    /** A pair that may still be in Base64. etcdctl omits an empty value. */
    private record Entry(int line, Bytes key, @Nullable Bytes value, boolean leased) {}

    private final JsonParser in;
    private final Deque<Entry> entries = new ArrayDeque<>();
    private final List<String> warnings = new ArrayList<>();
    private long heapBytes;
    private boolean ofEtcdctl;
    private boolean ofExport;

    private KeysJson(JsonParser in) {
        this.in = in;
    }

    /** Never writes a key that an import could take for Base64. */
    static String element(KeyValue pair) {
        JsonObject keyed = with(new JsonObject(), "key", pair.key(), encodesText(pair.key()));
        return with(keyed, "value", pair.value(), false).toString();
    }

    private static JsonObject with(JsonObject object, String name, Bytes bytes, boolean encode) {
        return !encode && RawText.isUtf8(RawText.of(bytes))
                ? object.put(name, bytes.toUtf8())
                : object.put(name + "Base64", Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }

    /** Reads a whole file, in UTF-8 or UTF-16. Its errors name the line, and never quote a value. */
    public static Contents read(InputStream text) throws IOException {
        KeysJson file = new KeysJson(MAPPER.createParser(text));
        try {
            file.readDocuments();
        } catch (JsonProcessingException | CharConversionException _) {
            throw invalid(file.line(), "malformed JSON, UTF-8 or Base64");
        }
        return file.contents();
    }

    private void readDocuments() throws IOException {
        in.nextToken();
        do {
            if (in.hasToken(JsonToken.START_OBJECT)) {
                readObject();
            } else {
                readArray();
            }
        } while (in.nextToken() != null);
    }

    private void readArray() throws IOException {
        if (!in.hasToken(JsonToken.START_ARRAY))
            throw invalid(line(), "expected what export or etcdctl get -w json wrote");
        while (in.nextToken() != JsonToken.END_ARRAY) add(MAPPER.readTree(in));
    }

    /** A response of etcdctl, or a single pair. */
    private void readObject() throws IOException {
        ObjectNode fields = MAPPER.createObjectNode();
        boolean response = false;
        for (String name; (name = in.nextFieldName()) != null; ) {
            in.nextToken();
            response |= name.equals("kvs") || name.equals("header");
            if (name.equals("kvs")) {
                readArray();
            } else {
                fields.set(name, MAPPER.readTree(in));
            }
        }
        ofEtcdctl |= response;
        if (!response) add(fields);
        if (fields.path("more").asBoolean() && warnings.isEmpty())
            warnings.add("etcdctl's --limit has cut the file short");
    }

    private void add(JsonNode element) throws IOException {
        Bytes key = field(element, "key");
        Bytes value = field(element, "value");
        if (key == null) throw invalid(line(), "expected a string in key or keyBase64");
        long extras = OF_ETCDCTL.stream().filter(element::has).count();
        if (element.size() - extras != (value != null || element.has("value") ? 2 : 1))
            throw invalid(line(), "expected no other fields than a key and a value");
        ofEtcdctl |= extras > 0;
        ofExport |= element.has("keyBase64") || element.has("valueBase64");
        heapBytes += ENTRY_BYTES + key.length() + (value == null ? 0 : value.length());
        if (heapBytes > HEAP_BYTES_MAX) throw invalid(line(), "too much for one import, so split the file here");
        boolean leased =
                element.hasNonNull("lease") && !element.path("lease").asText().equals("0");
        entries.add(new Entry(line(), key, value, leased));
    }

    private @Nullable Bytes field(JsonNode element, String name) throws IOException {
        if (element.path(name).isTextual()) {
            String text = element.path(name).textValue();
            if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE))
                throw invalid(
                        line(), "the " + name + " has half a surrogate pair: give its bytes in " + name + "Base64");
            return Bytes.utf8(text);
        }
        if (element.path(name + "Base64").isTextual())
            return Bytes.of(element.path(name + "Base64").binaryValue());
        if (!element.hasNonNull(name)) return null;
        throw invalid(line(), "expected a string in " + name + " or " + name + "Base64");
    }

    private Contents contents() throws Problem {
        NavigableMap<Bytes, Bytes> pairs = new TreeMap<>();
        if (entries.isEmpty()) return new Contents(pairs, warnings);
        if (entries.stream().allMatch(entry -> entry.value == null))
            throw Problem.invalid("the file has no values, as after --keys-only: for empty ones, add \"value\": \"\"");
        boolean encoded = isEncoded();
        List<String> leased = new ArrayList<>();
        for (Entry entry; (entry = entries.poll()) != null; ) {
            Bytes key = encoded ? decoded(entry.key) : entry.key;
            Bytes value = encoded ? decoded(entry.value) : entry.value;
            if (key == null || value == null) {
                throw invalid(
                        entry.line,
                        encoded
                                ? "expected Base64, as etcdctl writes it; for text, decode both key and value, and"
                                        + " keep only those"
                                : "expected a string in value or valueBase64");
            }
            if (entry.leased) {
                leased.add(Keys.text(key));
            } else if (key.isEmpty() || pairs.put(key, value) != null) {
                throw invalid(entry.line, "the key is empty or comes twice");
            }
        }
        String advice = " had a lease; without the field lease they are imported, and never expire";
        if (pairs.isEmpty()) throw Problem.invalid("all keys of the file" + advice);
        if (!leased.isEmpty()) warnings.add("keys are left out that" + advice + ": " + String.join(", ", leased));
        return new Contents(pairs, warnings);
    }

    /** After {@code jq '.kvs | map({key, value})'}, only the content tells etcdctl's form from an export. */
    private boolean isEncoded() throws Problem {
        if (ofEtcdctl && ofExport) throw Problem.invalid("the file mixes etcdctl's form with an export's: split it");
        if (ofEtcdctl || ofExport) return ofEtcdctl;
        if (entries.stream().anyMatch(entry -> decoded(entry.key) == null)) return false;
        if (entries.stream().anyMatch(entry -> encodesPath(entry.key))) return true;
        if (entries.stream().noneMatch(entry -> encodesText(entry.key))
                || entries.stream().anyMatch(entry -> decoded(entry.value) == null)) return false;
        throw Problem.invalid("the file may be in Base64 or text. If it is from etcdctl, pass it through"
                + " jq -s '{kvs: flatten}'; if not, give one key as keyBase64");
    }

    private static boolean encodesPath(Bytes key) {
        return encodesText(key)
                && Check.present(decoded(key)).at(0) == '/'
                && (key.length() >= TELLING_CHARS_MIN || key.at(key.length() - 1) == '=');
    }

    private static boolean encodesText(Bytes key) {
        Bytes plain = decoded(key);
        return plain != null && plain.toUtf8().matches("[ -~\\p{L}]+");
    }

    /** Null unless it is padded Base64. */
    private static @Nullable Bytes decoded(@Nullable Bytes text) {
        if (text == null) return Bytes.EMPTY;
        try {
            return text.length() % 4 == 0 ? Bytes.of(Base64.getDecoder().decode(text.toByteArray())) : null;
        } catch (IllegalArgumentException _) {
            return null;
        }
    }

    private int line() {
        return in.currentLocation().getLineNr();
    }

    private static Problem invalid(int line, String why) {
        return Problem.invalid("line " + line + " of the file: " + why);
    }
}
