package io.binnacle.base.text;

import io.binnacle.base.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/**
 * Strings that may carry invalid UTF-8. Keys and values on a command line are arbitrary bytes, and etcd members before
 * 3.7 accept arbitrary bytes from clients as names. An invalid byte {@code b} is represented by the lone surrogate
 * {@code U+DC00 + b}, so every byte sequence maps to exactly one string and round-trips unchanged.
 */
public final class RawText {
    private static final int ESCAPE = 0xdc00;
    private static final char REPLACEMENT = '\ufffd';

    private RawText() {}

    /** Decodes the bytes losslessly. */
    public static String of(Bytes bytes) {
        String text = bytes.toUtf8();
        return text.indexOf(REPLACEMENT) < 0 ? text : of(bytes.toByteArray());
    }

    /** Decodes the bytes losslessly. */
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

    /** Encodes the string back to its bytes. */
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

    public static boolean isUtf8(String text) {
        return text.codePoints().noneMatch(RawText::isEscape);
    }

    /** Replaces each invalid byte with U+FFFD, for consumers that accept only valid UTF-8. */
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
     * The byte length of the UTF-8 character at this offset, or 0 if it is invalid. Overlong forms and surrogates are
     * invalid.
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
