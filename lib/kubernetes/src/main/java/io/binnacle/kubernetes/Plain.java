package io.binnacle.kubernetes;

import io.binnacle.base.Bytes;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Shows values that have no structure, and bounds the length of every text that is shown. */
public final class Plain {
    /** Enough for the hex dump of the largest value that etcd takes by default. */
    static final int CHARS_MAX = 8_000_000;

    static final String CUT = "\n(cut after " + CHARS_MAX + " characters)\n";

    private static final int ROW_BYTES = 16;
    private static final HexFormat HEX = HexFormat.of();

    private Plain() {}

    /** Whether the bytes are UTF-8 without characters that steer a terminal. */
    static boolean isText(Bytes bytes) {
        for (int at = 0; at < bytes.length(); at++) {
            int c = bytes.at(at) & 0xff;
            boolean low = (c < ' ' && c != '\t' && c != '\n' && c != '\r') || c == 0x7f;
            boolean high = c == 0xc2 && at + 1 < bytes.length() && (bytes.at(at + 1) & 0xff) < 0xa0;
            if (low || high) return false;
        }
        try {
            StandardCharsets.UTF_8.newDecoder().decode(bytes.asByteBuffer());
            return true;
        } catch (CharacterCodingException noUtf8) {
            return false;
        }
    }

    /** Rows of an offset, sixteen bytes and their ASCII. */
    public static String hex(Bytes bytes) {
        StringBuilder out = new StringBuilder();
        for (int row = 0; row < bytes.length() && !isFull(out); row += ROW_BYTES) {
            int end = Math.min(row + ROW_BYTES, bytes.length());
            out.append(HEX.toHexDigits(row)).append(' ');
            for (int at = row; at < end; at++) HEX.toHexDigits(out.append(' '), bytes.at(at));
            out.repeat(' ', 3 * (row + ROW_BYTES - end) + 2);
            for (int at = row; at < end; at++) {
                byte c = bytes.at(at);
                out.append(c >= ' ' && c < 0x7f ? (char) c : '.');
            }
            out.append('\n');
        }
        return bounded(out);
    }

    static boolean isFull(CharSequence text) {
        return text.length() > CHARS_MAX;
    }

    static String bounded(CharSequence text) {
        if (!isFull(text)) return text.toString();
        return text.subSequence(0, CHARS_MAX - (Character.isLowSurrogate(text.charAt(CHARS_MAX)) ? 1 : 0)) + CUT;
    }
}
