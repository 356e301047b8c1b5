package io.binnacle.yaml;

import io.binnacle.base.TextFile;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.GoQuote;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A part of a YAML document. On a missing value or one of another kind, accessors return something empty.
 *
 * @param value as returned by {@link YamlText#read}
 */
public record YamlValue(@Nullable Object value) {
    private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[\\w/]([\\w/.:,=@+-]*[\\w/])?");

    /** Parses the first document of a text. */
    public static YamlValue parse(String text) throws YamlText.Malformed {
        return new YamlValue(YamlText.read(text));
    }

    public static YamlValue read(Path file) throws IOException {
        return parse(YamlText.decode(TextFile.bytes(file)));
    }

    public YamlValue get(String key) {
        return new YamlValue(value instanceof Map<?, ?> map ? map.get(key) : null);
    }

    public boolean isMapping() {
        return value instanceof Map;
    }

    /** A copy of a mapping's entries, sorted by key. */
    public Map<String, YamlValue> fields() {
        Map<String, YamlValue> fields = new TreeMap<>();
        if (value instanceof Map<?, ?> map) map.forEach((key, each) -> fields.put((String) key, new YamlValue(each)));
        return fields;
    }

    /** The elements of a sequence. Any other value but null counts as a sequence of one. */
    public List<YamlValue> elements() {
        if (value instanceof List<?> list) {
            return list.stream().map(YamlValue::new).toList();
        }
        return value == null ? List.of() : List.of(this);
    }

    /** The text of a string, number or boolean. */
    public String text() {
        return switch (value) {
            case String text -> text;
            case BigDecimal number -> JsonWriter.number(number);
            case Boolean bool -> bool.toString();
            case null, default -> "";
        };
    }

    /** Writes a mapping as a document that parses to the same values. */
    public static String document(Map<String, YamlValue> fields) {
        StringBuilder text = new StringBuilder();
        block(fields, "", text);
        return text.toString();
    }

    private static void block(Map<String, YamlValue> fields, String indent, StringBuilder text) {
        fields.forEach((key, value) -> {
            text.append(indent).append(new YamlValue(key).inBlock()).append(':');
            Map<String, YamlValue> nested = value.fields();
            text.append(nested.isEmpty() ? " " + value.inBlock() : "").append('\n');
            block(nested, indent + "  ", text);
        });
    }

    private String inBlock() {
        boolean bare = value instanceof String text
                && NEEDS_NO_QUOTES.matcher(text).matches()
                && text.equals(YamlText.plain(text));
        return bare ? text() : inFlow();
    }

    private String inFlow() {
        return switch (value) {
            case null -> "null";
            case String text -> GoQuote.quote(text);
            case List<?> unused ->
                elements().stream().map(YamlValue::inFlow).collect(Collectors.joining(", ", "[", "]"));
            case Map<?, ?> unused ->
                fields().entrySet().stream()
                        .map(field -> GoQuote.quote(field.getKey()) + ": "
                                + field.getValue().inFlow())
                        .collect(Collectors.joining(", ", "{", "}"));
            default -> text();
        };
    }
}
