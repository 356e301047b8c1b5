package io.binnacle.cloud.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;

/** Builds and checks URLs. Pure functions. */
public final class Urls {
    private static final int PORT_MAX = 65_535;

    private Urls() {}

    /** Encodes a path segment, or a value in a query or form. */
    public static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    /** Returns a service's URL without closing slashes. */
    public static String endpoint(String what, String text) throws IOException {
        URI url = parse(what, text);
        if (url.getRawUserInfo() != null || url.getRawQuery() != null || url.getRawFragment() != null) {
            throw new IOException(what + " must not have a user, a query or a fragment");
        }
        return text.replaceFirst("/+$", "");
    }

    /** An error says what the URL is for and does not quote it, since it may hold a password. */
    static URI parse(String what, String text) throws IOException {
        String expected = what + " must be a URL such as https://host:port";
        try {
            URI url = new URI(text);
            boolean web = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
            if (!web || url.getHost() == null || url.getPort() > PORT_MAX) throw new IOException(expected);
            return url;
        } catch (URISyntaxException e) {
            throw new IOException(expected + ": " + e.getReason());
        }
    }
}
