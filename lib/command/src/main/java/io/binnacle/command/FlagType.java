package io.binnacle.command;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoNumbers;
import java.util.List;

/**
 * The type of a flag's value. A parsed value is a Boolean, a String, a list of strings, or a Long (integers, and
 * durations in nanoseconds).
 */
public enum FlagType {
    /** A boolean; true if given without a value. */
    BOOL(""),
    STRING("string"),
    /** Comma-separated strings; repeating the flag appends to the list. */
    STRINGS("strings"),
    /** A signed 64-bit number. */
    INT("int"),
    /** An unsigned 64-bit number. */
    UINT("uint"),
    UINT32("uint32"),
    /** A duration in Go syntax. */
    DURATION("duration");

    private final String shown;

    FlagType(String shown) {
        this.shown = shown;
    }

    /** The type name shown in the help text. */
    String shown() {
        return shown;
    }

    Object parse(String text, boolean days) throws GoNumbers.Malformed {
        return switch (this) {
            case BOOL -> GoNumbers.parseBool(text);
            case STRING -> text;
            case STRINGS -> CsvLine.parse(text);
            case INT -> GoNumbers.parseInt(text, 0);
            case UINT -> GoNumbers.parseUint(text, 0);
            case UINT32 -> GoNumbers.parseUint32(text, 0);
            case DURATION -> days ? GoDuration.parseWithDays(text) : GoDuration.parse(text);
        };
    }

    /** The canonical text of a parsed value. */
    String format(Object value) {
        return switch (this) {
            case BOOL, STRING, INT -> value.toString();
            case STRINGS -> "[" + String.join(",", strings(value)) + "]";
            case UINT, UINT32 -> Long.toUnsignedString((Long) value);
            case DURATION -> GoDuration.format((Long) value);
        };
    }

    static List<String> strings(Object value) {
        return ((List<?>) value).stream().map(String.class::cast).toList();
    }
}
