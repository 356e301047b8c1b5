package io.binnacle.base.text;

import io.binnacle.base.Bytes;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;

/** Go's string quoting ({@code %q}), used in output and messages. */
public final class GoQuote {
    private GoQuote() {}

    /** Double-quotes a string, escaping it as Go does. */
    public static String quote(String text) {
        return quote(RawText.bytes(text));
    }

    /**
     * Double-quotes bytes, escaping everything except printable characters. Invalid UTF-8 bytes are written in the form
     * {@code \xff}.
     */
    public static String quote(byte[] bytes) {
        StringBuilder out = new StringBuilder(bytes.length + 2).append('"');
        String text = RawText.of(Bytes.of(bytes));
        for (int at = 0; at < text.length(); ) {
            int rune = text.codePointAt(at);
            appendRune(out, rune);
            at += Character.charCount(rune);
        }
        return out.append('"').toString();
    }

    /** Quotes each string of a list, as in {@code ["a" "b"]}. */
    public static String list(List<String> texts) {
        return "[" + String.join(" ", texts.stream().map(GoQuote::quote).toList()) + "]";
    }

    /** Quotes as Go's time and protobuf packages do, which write control and non-ASCII bytes as {@code \xff}. */
    public static String ascii(byte[] bytes) {
        StringBuilder quoted = new StringBuilder("\"");
        for (byte each : bytes) {
            if (each == '"' || each == '\\') quoted.append('\\');
            quoted.append(each < ' ' ? "\\x" + HexFormat.of().toHexDigits(each) : Character.toString(each));
        }
        return quoted.append('"').toString();
    }

    private static void appendRune(StringBuilder out, int rune) {
        switch (rune) {
            case 7 -> out.append("\\a");
            case '\b' -> out.append("\\b");
            case '\f' -> out.append("\\f");
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            case 11 -> out.append("\\v");
            case '\\' -> out.append("\\\\");
            case '"' -> out.append("\\\"");
            default -> {
                if (printable(rune)) {
                    out.appendCodePoint(rune);
                } else if (rune < 0x80 || RawText.isEscape(rune)) {
                    out.append("\\x").append(HexFormat.of().toHexDigits((byte) rune));
                } else {
                    out.append(String.format(Locale.ROOT, rune < 0x10000 ? "\\u%04x" : "\\U%08x", rune));
                }
            }
        }
    }

    /** Go's definition of printable: letters, marks, numbers, punctuation, symbols and the ASCII space. */
    private static boolean printable(int rune) {
        return switch (Character.getType(rune)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            case Character.SPACE_SEPARATOR -> rune == ' ';
            default -> true;
        };
    }
}
