package io.binnacle.etcd.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Request path handling that matches Go's HTTP library. Pure functions. */
public final class HttpPaths {

    private static final String PLAIN_MARKS = "-_.~$&+,/:;=@";
    private static final String TOLERATED = "!'()*[]%";
    private static final HexFormat UPPER_HEX = HexFormat.of().withUpperCase();

    private HttpPaths() {}

    /** Percent-decodes the path. Returns null if the encoding is malformed. */
    public static @Nullable String decoded(String path) {
        if (path.indexOf('%') < 0) return path;
        byte[] bytes = bytes(path);
        return bytes == null ? null : Bytes.of(bytes).toUtf8();
    }

    private static byte @Nullable [] bytes(String path) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(path.length());
        for (int at = 0; at < path.length(); at++) {
            char c = path.charAt(at);
            if (c != '%') {
                bytes.write(c); // each char holds one request byte
                continue;
            }
            int high = at + 2 < path.length() ? Character.digit(path.charAt(at + 1), 16) : -1;
            int low = high < 0 ? -1 : Character.digit(path.charAt(at + 2), 16);
            if (low < 0) return null;
            bytes.write(16 * high + low);
            at += 2;
        }
        return bytes.toByteArray();
    }

    /** Returns the path unchanged if it is valid in a URL; otherwise re-encodes it. */
    static String presentable(String path) {
        for (int at = 0; at < path.length(); at++) {
            char c = path.charAt(at);
            if (!isPlain(c) && TOLERATED.indexOf(c) < 0) return encoded(Check.present(bytes(path)));
        }
        return path;
    }

    /** Encodes every character that may have a special meaning in a URL, including percent signs. */
    static String encoded(String path) {
        return encoded(path.getBytes(StandardCharsets.ISO_8859_1));
    }

    private static String encoded(byte[] path) {
        StringBuilder text = new StringBuilder(path.length);
        for (byte b : path) {
            if (isPlain((char) (b & 0xff))) {
                text.append((char) b);
            } else {
                text.append('%').append(UPPER_HEX.toHexDigits(b));
            }
        }
        return text.toString();
    }

    private static boolean isPlain(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || PLAIN_MARKS.indexOf(c) >= 0;
    }

    /** Removes empty segments and resolves dot segments. A path that is already clean is returned unchanged. */
    static String clean(String path) {
        if (path.isEmpty()) return "/";
        if (path.startsWith("/") && !path.contains("//") && !path.contains("/.")) return path;
        ArrayDeque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/", -1)) {
            if (part.equals("..")) {
                parts.pollLast();
            } else if (!part.isEmpty() && !part.equals(".")) {
                parts.addLast(part);
            }
        }
        String clean = "/" + String.join("/", parts);
        return path.endsWith("/") && clean.length() > 1 ? clean + "/" : clean;
    }
}
