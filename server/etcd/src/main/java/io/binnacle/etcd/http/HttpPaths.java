package io.binnacle.etcd.http;

import io.binnacle.base.url.MemberUrl;
import io.binnacle.base.url.UrlPart;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/** Request path handling that matches Go's HTTP library. Pure functions. */
public final class HttpPaths {

    private HttpPaths() {}

    /** Percent-decodes the path. Returns null if the encoding is malformed. */
    public static @Nullable String decoded(String path) {
        if (path.indexOf('%') < 0) return path;
        try {
            return new String(UrlPart.PATH.decoded(path).getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
        } catch (MemberUrl.Invalid malformed) {
            return null; // as documented
        }
    }

    /** Returns the path unchanged if it is valid in a URL; otherwise re-encodes it. */
    static String presentable(String path) {
        try {
            return UrlPart.PATH.admits(path) ? path : UrlPart.PATH.encoded(UrlPart.PATH.decoded(path));
        } catch (MemberUrl.Invalid impossible) {
            throw new IllegalStateException("a path that was decoded before is malformed", impossible);
        }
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
