package io.binnacle.base.command;

import java.nio.charset.StandardCharsets;
import java.util.Locale;

/** Go's quoted form of strings ({@code %q}), which outputs and messages use. */
public final class GoQuote {
    private GoQuote() {}

    /** A text in double quotes, escaped as Go does. */
    public static String quote(String text) {
        return quote(RawText.bytes(text));
    }

    /**
     * Bytes in double quotes: printable characters as they are, the rest escaped; a byte that is not UTF-8 as
     * {@code \xff}.
     */
    public static String quote(byte[] bytes) {
        StringBuilder out = new StringBuilder(bytes.length + 2).append('"');
        int at = 0;
        while (at < bytes.length) {
            byte first = bytes[at];
            if (first >= ' ' && first <= '~' && first != '"' && first != '\\') { // the most of nearly every value
                out.append((char) first);
                at++;
                continue;
            }
            int length = RawText.runeBytes(bytes, at);
            if (length == 0) {
                out.append(String.format(Locale.ROOT, "\\x%02x", bytes[at++] & 0xff));
                continue;
            }
            appendRune(out, new String(bytes, at, length, StandardCharsets.UTF_8).codePointAt(0));
            at += length;
        }
        return out.append('"').toString();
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
                } else if (rune < 0x80) {
                    out.append(String.format(Locale.ROOT, "\\x%02x", rune));
                } else {
                    out.append(String.format(Locale.ROOT, rune < 0x10000 ? "\\u%04x" : "\\U%08x", rune));
                }
            }
        }
    }

    /** Go's idea of printable: letters, marks, numbers, punctuation, symbols and the ASCII blank. */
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
