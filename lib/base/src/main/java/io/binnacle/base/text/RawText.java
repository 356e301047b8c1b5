package io.binnacle.base.text;

import io.binnacle.base.Bytes;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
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
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer text = CharBuffer.allocate(bytes.length);
        while (decoder.decode(in, text, true).isError()) text.put((char) (ESCAPE + (in.get() & 0xff)));
        return text.flip().toString();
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

    /** Whether a character stands for an invalid byte, which is its low eight bits. */
    static boolean isEscape(int rune) {
        return rune >= ESCAPE && rune < ESCAPE + 0x100;
    }
}
