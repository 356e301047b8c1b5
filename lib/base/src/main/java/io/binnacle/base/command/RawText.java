package io.binnacle.base.command;

import io.binnacle.base.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Text that may hold bytes that are not valid UTF-8: keys and values on a command line are bytes, and members of etcd
 * before 3.7 take any from their clients for names. Such a byte {@code b} stands in a string as the lone surrogate
 * {@code U+DC00 + b}, so every sequence of bytes has exactly one string and comes back from it unchanged.
 */
public final class RawText {
    private static final int ESCAPE = 0xdc00;
    private static final char REPLACEMENT = '\ufffd';

    private RawText() {}

    /** The string of these bytes. */
    public static String of(Bytes bytes) {
        String text = bytes.toUtf8();
        return text.indexOf(REPLACEMENT) < 0 ? text : of(bytes.toByteArray());
    }

    /** The string of these bytes. */
    public static String of(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length);
        int at = 0;
        while (at < bytes.length) {
            int length = runeBytes(bytes, at);
            if (length == 0) {
                text.append((char) (ESCAPE + (bytes[at++] & 0xff)));
            } else {
                text.append(new String(bytes, at, length, StandardCharsets.UTF_8));
                at += length;
            }
        }
        return text.toString();
    }

    /** The bytes of this string. */
    public static byte[] bytes(String text) {
        boolean plain = true;
        for (int i = 0; i < text.length() && plain; i++) plain = !Character.isSurrogate(text.charAt(i));
        if (plain) return text.getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length() + 16);
        int at = 0;
        while (at < text.length()) {
            int rune = text.codePointAt(at);
            at += Character.charCount(rune);
            if (isEscape(rune)) {
                bytes.write(rune - ESCAPE);
            } else {
                bytes.writeBytes(Character.toString(rune).getBytes(StandardCharsets.UTF_8));
            }
        }
        return bytes.toByteArray();
    }

    /** Whether the string's bytes are UTF-8. */
    public static boolean isUtf8(String text) {
        return text.codePoints().noneMatch(RawText::isEscape);
    }

    /** The string with U+FFFD in place of each byte that is not UTF-8, for readers that accept nothing else. */
    public static String shown(String text) {
        if (isUtf8(text)) return text;
        StringBuilder shown = new StringBuilder(text.length());
        text.codePoints().forEach(rune -> shown.appendCodePoint(isEscape(rune) ? REPLACEMENT : rune));
        return shown.toString();
    }

    private static boolean isEscape(int rune) {
        return rune >= ESCAPE && rune < ESCAPE + 0x100;
    }

    /**
     * How many bytes the UTF-8 character at this place has; 0 where there is none. Overlong forms and surrogates are
     * none.
     */
    static int runeBytes(byte[] bytes, int at) {
        int first = bytes[at] & 0xff;
        if (first < 0x80) return 1;
        int length = first >= 0xc2 && first < 0xe0
                ? 2
                : first >= 0xe0 && first < 0xf0 ? 3 : first >= 0xf0 && first < 0xf5 ? 4 : 0;
        if (length == 0 || at + length > bytes.length) return 0;
        int second = bytes[at + 1] & 0xff;
        int low = first == 0xe0 ? 0xa0 : first == 0xf0 ? 0x90 : 0x80;
        int high = first == 0xed ? 0x9f : first == 0xf4 ? 0x8f : 0xbf;
        if (second < low || second > high) return 0;
        for (int i = 2; i < length; i++) {
            if ((bytes[at + i] & 0xc0) != 0x80) return 0;
        }
        return length;
    }
}
