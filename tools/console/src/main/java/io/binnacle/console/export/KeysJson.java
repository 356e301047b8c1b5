package io.binnacle.console.export;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.RawText;
import io.binnacle.console.source.Problem;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Base64;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A JSON array of objects with a {@code key} and a {@code value}. Other bytes than UTF-8 are in {@code …Base64}. */
public final class KeysJson {
    private static final long HEAP_BYTES_MAX = 512 << 20;
    private static final int ENTRY_BYTES = 140;
    private static final JsonMapper MAPPER = new JsonMapper();

    private KeysJson() {}

    static String element(KeyValue pair) {
        return with(with(new JsonObject(), "key", pair.key()), "value", pair.value())
                .toString();
    }

    private static JsonObject with(JsonObject object, String name, Bytes bytes) {
        return RawText.isUtf8(RawText.of(bytes))
                ? object.put(name, bytes.toUtf8())
                : object.put(name + "Base64", Base64.getEncoder().encodeToString(bytes.toByteArray()));
    }

    /** Reads a whole file, in UTF-8 or UTF-16. Its errors name the line, and never quote a value. */
    public static NavigableMap<Bytes, Bytes> read(InputStream text) throws IOException {
        NavigableMap<Bytes, Bytes> pairs = new TreeMap<>();
        JsonParser in = MAPPER.createParser(text);
        try {
            if (in.nextToken() != JsonToken.START_ARRAY) throw invalid(in, "expected an array, as export writes it");
            for (long bytes = 0; in.nextToken() != JsonToken.END_ARRAY; ) {
                JsonNode element = MAPPER.readTree(in);
                Bytes key = field(in, element, "key");
                Bytes value = field(in, element, "value");
                if (element.size() != 2) throw invalid(in, "expected no other fields than a key and a value");
                if (key.isEmpty() || pairs.put(key, value) != null)
                    throw invalid(in, "the key is empty or comes twice");
                bytes += ENTRY_BYTES + key.length() + value.length();
                if (bytes > HEAP_BYTES_MAX) throw invalid(in, "too much for one import, so split the file here");
            }
            if (in.nextToken() != null) throw invalid(in, "expected the end of the file");
            return pairs;
        } catch (JsonProcessingException | CharConversionException _) {
            throw invalid(in, "malformed JSON, UTF-8 or Base64");
        }
    }

    private static Bytes field(JsonParser in, JsonNode element, String name) throws IOException {
        if (element.path(name).isTextual()) {
            String text = element.path(name).textValue();
            if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE))
                throw invalid(in, "the " + name + " has half a surrogate pair: give its bytes in " + name + "Base64");
            return Bytes.utf8(text);
        }
        if (element.path(name + "Base64").isTextual())
            return Bytes.of(element.path(name + "Base64").binaryValue());
        throw invalid(in, "expected a string in " + name + " or " + name + "Base64");
    }

    private static Problem invalid(JsonParser in, String why) {
        return Problem.invalid("line " + in.currentLocation().getLineNr() + " of the file: " + why);
    }
}
