package io.binnacle.base.json;

import io.binnacle.base.text.GoNumbers;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Writes JSON token by token, with the escapes of Go's encoder. It places commas and colons; the caller balances the
 * brackets. It never reads its buffer, so a long document can be drained as it grows. Not thread-safe.
 */
public final class JsonWriter {

    private final StringBuilder out;
    private boolean escapesHtml = true;
    private boolean spaced;
    private boolean afterValue;

    public JsonWriter(StringBuilder out) {
        this.out = out;
    }

    /** Leaves {@code <}, {@code >}, {@code &}, U+2028 and U+2029 in strings as they are. */
    public JsonWriter withoutHtmlEscapes() {
        escapesHtml = false;
        return this;
    }

    /** Puts a space after each comma and colon. */
    public JsonWriter spaced() {
        spaced = true;
        return this;
    }

    /** Opens an object with <code>{</code> or an array with {@code [}. */
    public JsonWriter open(char bracket) {
        next().append(bracket);
        afterValue = false;
        return this;
    }

    /** Closes the innermost object or array with its bracket. */
    public JsonWriter close(char bracket) {
        out.append(bracket);
        afterValue = true;
        return this;
    }

    /** Begins a field, whose value must follow. */
    public JsonWriter name(String name) {
        string(name);
        out.append(spaced ? ": " : ":");
        afterValue = false;
        return this;
    }

    /** Writes a field; see {@link #value}. */
    public JsonWriter field(String name, @Nullable Object value) {
        return name(name).value(value);
    }

    /** Writes null, a boolean, a number, a {@link JsonObject} or a collection as such, and the rest as strings. */
    public JsonWriter value(@Nullable Object value) {
        if (value == null || value instanceof Boolean || value instanceof Number || value instanceof JsonObject) {
            next().append(value);
        } else if (value instanceof Collection<?> elements) {
            open('[');
            for (Object element : elements) value(element);
            close(']');
        } else {
            string(value.toString());
        }
        return this;
    }

    /** Begins a value that is already JSON, and returns the buffer to which the caller must append it. */
    public StringBuilder next() {
        if (afterValue) out.append(spaced ? ", " : ",");
        afterValue = true;
        return out;
    }

    private void string(String text) {
        next().append('"');
        int copied = 0;
        for (int at = 0; at < text.length(); at++) {
            String escape = escape(text, at);
            if (escape == null) continue;
            out.append(text, copied, at).append(escape);
            copied = at + 1;
        }
        out.append(copied == 0 ? text : text.substring(copied)).append('"');
    }

    /** Null if the character stands for itself. A lone low surrogate is a byte that was not UTF-8. */
    private @Nullable String escape(String text, int at) {
        char c = text.charAt(at);
        return switch (c) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            case '<', '>', '&', '\u2028', '\u2029' -> escapesHtml ? unicode(c) : null;
            default -> {
                if (c < 0x20) yield unicode(c);
                boolean lone =
                        Character.isLowSurrogate(c) && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)));
                yield lone ? "\\ufffd" : null;
            }
        };
    }

    private static String unicode(char c) {
        return "\\u" + HexFormat.of().toHexDigits(c);
    }

    @Override
    public String toString() {
        return out.toString();
    }

    /** Formats a number as Go's JSON encoder does. */
    public static String number(BigDecimal number) {
        return GoNumbers.format(number, -6, 20);
    }
}
