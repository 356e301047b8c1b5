package io.binnacle.etcd;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Paths of requests as Go's HTTP library sees them. Pure functions. */
final class HttpPaths {

    private static final String PLAIN_MARKS = "-_.~$&+,/:;=@";
    private static final String TOLERATED = "!'()*[]%";
    private static final HexFormat UPPER_HEX = HexFormat.of().withUpperCase();

    private HttpPaths() {}

    /** The path without percent-encoding; null if that is malformed. */
    static @Nullable String decoded(String path) {
        if (path.indexOf('%') < 0) return path;
        byte[] bytes = bytes(path);
        return bytes == null ? null : Bytes.of(bytes).toUtf8();
    }

    private static byte @Nullable [] bytes(String path) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(path.length());
        for (int at = 0; at < path.length(); at++) {
            char c = path.charAt(at);
            if (c != '%') {
                bytes.write(c); // one char for each byte of the request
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

    /** The path as it may stand in a URL: one that may already is given back as it is, any other is encoded anew. */
    static String presentable(String path) {
        for (int at = 0; at < path.length(); at++) {
            char c = path.charAt(at);
            if (!isPlain(c) && TOLERATED.indexOf(c) < 0) return encoded(Check.present(bytes(path)));
        }
        return path;
    }

    /** A path with all encoded that has or might have a meaning in a URL, percent signs too. */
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

    /** The path with neither empty parts nor dots; one that has none is given back as it is. */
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
