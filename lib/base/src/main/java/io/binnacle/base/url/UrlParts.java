package io.binnacle.base.url;

import io.binnacle.base.text.GoQuote;
import io.binnacle.base.text.RawText;
import io.binnacle.base.url.MemberUrl.Invalid;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * The components of a URL as Go parses them. All strings hold one byte per character, since escapes can encode
 * arbitrary bytes.
 *
 * @param scheme in lower case; empty if absent
 * @param opaque the text after the scheme, if it does not start with a slash
 * @param address the decoded host and port
 * @param path the decoded path
 * @param text the whole URL as Go prints it
 */
record UrlParts(String scheme, String opaque, String address, String path, String text) {

    /** Parses a URL. An invalid one is rejected with Go's error message. */
    static UrlParts of(String url) throws Invalid {
        String whole = new String(RawText.bytes(url), StandardCharsets.ISO_8859_1);
        int hash = whole.indexOf('#');
        String before = hash < 0 ? whole : whole.substring(0, hash);
        String read = before;
        try {
            UrlParts parts = read(before);
            if (hash < 0 || hash == whole.length() - 1) return parts;
            read = whole;
            String fragment = "#" + UrlPart.FRAGMENT.printed(whole.substring(hash + 1));
            return new UrlParts(parts.scheme, parts.opaque, parts.address, parts.path, parts.text + fragment);
        } catch (Invalid wrong) {
            throw new Invalid("parse " + GoQuote.quote(bytes(read)) + ": " + wrong.getMessage());
        }
    }

    /** Converts a one-byte-per-character string to its bytes. */
    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    private static UrlParts read(String url) throws Invalid {
        if (url.chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
            throw new Invalid("net/url: invalid control character in URL");
        }
        int colon = schemeEnd(url);
        String scheme = colon < 0 ? "" : url.substring(0, colon).toLowerCase(Locale.ROOT);
        String begin = colon < 0 ? "" : scheme + ":";
        int mark = url.indexOf('?', colon + 1);
        String place = mark < 0 ? url.substring(colon + 1) : url.substring(colon + 1, mark);
        String query = mark < 0 ? "" : url.substring(mark);
        if (!place.startsWith("/")) {
            if (colon >= 0) return new UrlParts(scheme, place, "", "", begin + place + query);
            int slash = place.indexOf('/');
            if ((slash < 0 ? place : place.substring(0, slash)).contains(":")) {
                throw new Invalid("first path segment in URL cannot contain colon");
            }
        }
        if (!place.startsWith("//") || (colon < 0 && place.startsWith("///"))) {
            return new UrlParts(
                    scheme, "", "", UrlPart.PATH.decoded(place), begin + UrlPart.PATH.printed(place) + query);
        }
        int slash = place.indexOf('/', 2);
        String authority = slash < 0 ? place.substring(2) : place.substring(2, slash);
        String path = slash < 0 ? "" : place.substring(slash);
        int at = authority.lastIndexOf('@');
        String address = address(authority.substring(at + 1), scheme.equals("http") || scheme.equals("https"));
        String shown = (at < 0 ? "" : user(authority.substring(0, at)) + "@") + UrlPart.HOST.encoded(address);
        String there = shown.isEmpty() && path.isEmpty() ? "" : "//" + shown + UrlPart.PATH.printed(path);
        return new UrlParts(scheme, "", address, UrlPart.PATH.decoded(path), begin + there + query);
    }

    /** The index of the colon after the scheme, or -1 if there is no scheme. */
    private static int schemeEnd(String url) throws Invalid {
        for (int at = 0; at < url.length(); at++) {
            char c = url.charAt(at);
            if (c == ':' && at == 0) throw new Invalid("missing protocol scheme");
            if (c == ':') return at;
            boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
            if (!letter && (at == 0 || "0123456789+-.".indexOf(c) < 0)) return -1;
        }
        return -1;
    }

    private static String user(String text) throws Invalid {
        if (!UrlPart.USER.admits(text)) throw new Invalid("net/url: invalid userinfo");
        int colon = text.indexOf(':');
        if (colon < 0) return UrlPart.USER.encoded(UrlPart.USER.decoded(text));
        return UrlPart.USER.encoded(UrlPart.USER.decoded(text.substring(0, colon))) + ":"
                + UrlPart.USER.encoded(UrlPart.USER.decoded(text.substring(colon + 1)));
    }

    /**
     * Decodes the host and port. With {@code strict}, an unbracketed host must not contain a colon, which Go enforces
     * only for web URLs.
     */
    private static String address(String text, boolean strict) throws Invalid {
        int open = text.lastIndexOf('[');
        if (open < 0) {
            int colon = strict ? text.indexOf(':') : text.lastIndexOf(':');
            if (colon >= 0) checkPort(text.substring(colon));
            return UrlPart.HOST.decoded(text);
        }
        if (open > 0) throw new Invalid("invalid IP-literal");
        int end = text.lastIndexOf(']');
        if (end < 0) throw new Invalid("missing ']' in host");
        checkPort(text.substring(end + 1));
        String inner = text.substring(1, end);
        int zone = inner.indexOf("%25");
        String address = zone < 0
                ? UrlPart.HOST.decoded(inner)
                : UrlPart.HOST.decoded(inner.substring(0, zone)) + UrlPart.ZONE.decoded(inner.substring(zone));
        Ip6Literal.check(address);
        return "[" + address + "]" + text.substring(end + 1);
    }

    private static void checkPort(String port) throws Invalid {
        boolean digits =
                port.isEmpty() || (port.startsWith(":") && port.chars().skip(1).allMatch(c -> c >= '0' && c <= '9'));
        if (!digits) throw new Invalid("invalid port " + GoQuote.quote(bytes(port)) + " after host");
    }
}
