package io.binnacle.api.audit;

import io.binnacle.base.Bytes;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A key or a name as the audit log holds it: its first bytes, in printable ASCII.
 *
 * @param cut whether the original is longer
 */
public record AuditText(Bytes bytes, boolean cut) {
    private static final int BYTES_MAX = 256;
    private static final String CUT = "%...";
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    /** Copies the bytes, so that a record does not keep its request in memory. */
    public static AuditText of(Bytes whole) {
        return new AuditText(whole.slice(0, Math.min(whole.length(), BYTES_MAX)).compact(), whole.length() > BYTES_MAX);
    }

    /**
     * Reads what {@link #toString} wrote.
     *
     * @throws IllegalArgumentException if an escape is malformed
     */
    static AuditText parse(String text) {
        boolean cut = text.endsWith(CUT);
        String kept = cut ? text.substring(0, text.length() - CUT.length()) : text;
        String decoded = URLDecoder.decode(kept.replace("+", "%2B"), StandardCharsets.ISO_8859_1);
        return new AuditText(Bytes.of(decoded.getBytes(StandardCharsets.ISO_8859_1)), cut);
    }

    /** Whether too much is cut off to compare the original with this key. */
    boolean hides(Bytes key) {
        return cut && key.length() > bytes.length() && key.startsWith(bytes);
    }

    /** Compares the original with a key; 0 if it {@link #hides} the order. */
    int order(Bytes key) {
        if (hides(key)) return 0;
        return cut && bytes.equals(key) ? 1 : bytes.compareTo(key);
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(bytes.length());
        for (int at = 0; at < bytes.length(); at++) {
            byte next = bytes.at(at);
            if (next >= ' ' && next <= '~' && next != '%') {
                text.append((char) next);
            } else {
                HEX.toHexDigits(text.append('%'), next);
            }
        }
        return (cut ? text.append(CUT) : text).toString();
    }
}
