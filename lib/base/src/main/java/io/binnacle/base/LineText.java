package io.binnacle.base;

import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Builds the text of one log field. Client data can be as long as a request, so the text is truncated at a maximum
 * length and anything added beyond it costs nothing. Not thread-safe.
 */
public final class LineText {

    /** The length at which the text is truncated. */
    public static final int CHARS_MAX = 8192;

    private static final String CUT = "...";
    /** The maximum UTF-8 length of one Java char. */
    private static final int UTF8_BYTES_MAX = 3;
    /** Characters that a field may follow without a space. */
    private static final String OPENERS = " {<";

    private static final HexFormat HEX = HexFormat.of();

    private final StringBuilder text = new StringBuilder();

    /** Whether further additions will be discarded. */
    public boolean isFull() {
        return text.length() > CHARS_MAX;
    }

    /** Appends as much of a text as fits. */
    public LineText add(String part) {
        if (!isFull()) text.append(part, 0, Math.min(part.length(), CHARS_MAX + 1 - text.length()));
        return this;
    }

    /** Appends a space, unless there already is one or no separator is needed. */
    public LineText blank() {
        boolean needed = !text.isEmpty() && OPENERS.indexOf(text.charAt(text.length() - 1)) < 0;
        return needed ? add(" ") : this;
    }

    /** Begins a field. */
    public LineText name(String field) {
        return blank().add(field).add(":");
    }

    /**
     * Appends quoted text. Unprintable characters are escaped, as are all non-ASCII bytes if the input is not valid
     * UTF-8.
     */
    public LineText quote(Bytes bytes) {
        if (isFull()) return this;
        int shown = Math.min(bytes.length(), UTF8_BYTES_MAX * (CHARS_MAX + 1));
        boolean whole = shown == bytes.length();
        CharBuffer chars = CharBuffer.allocate(shown);
        boolean utf8 = !StandardCharsets.UTF_8
                .newDecoder()
                .decode(bytes.slice(0, shown).asByteBuffer(), chars, whole)
                .isError();
        text.append('"');
        if (utf8) {
            chars.flip().codePoints().forEach(point -> escape(point, true));
        } else {
            for (int at = 0; at < shown; at++) escape(bytes.at(at) & 0xff, false);
        }
        text.append('"');
        return this;
    }

    private void escape(int point, boolean utf8) {
        switch (point) {
            case '"' -> text.append("\\\"");
            case '\\' -> text.append("\\\\");
            case '\n' -> text.append("\\n");
            case '\r' -> text.append("\\r");
            case '\t' -> text.append("\\t");
            default -> {
                boolean plain = point >= ' ' && point != 0x7f && (utf8 || point < 0x80);
                if (plain) {
                    text.appendCodePoint(point);
                } else {
                    text.append("\\x").append(HEX.toHexDigits((byte) point));
                }
            }
        }
    }

    /** The text, truncated to the maximum length with an ellipsis if necessary. */
    @Override
    public String toString() {
        if (!isFull()) return text.toString();
        int end = Character.isHighSurrogate(text.charAt(CHARS_MAX - 1)) ? CHARS_MAX - 1 : CHARS_MAX;
        return text.substring(0, end) + CUT;
    }
}
