package io.binnacle.base.url;

import io.binnacle.base.text.RawText;
import java.util.ArrayList;
import java.util.List;

/**
 * A member URL, parsed by etcd's (and thus Go's) rules. Used for flags, requests and dial targets. Every input either
 * parses or is rejected with {@link Invalid}.
 *
 * @param text the URL as etcd stores and prints it
 * @param scheme http, https, unix or unixs
 * @param host a name or address (IPv6 without brackets); empty if absent or for a Unix socket
 * @param port the port digits, possibly out of range; empty if absent
 * @param file the path of a Unix socket, otherwise empty
 */
public record MemberUrl(String text, String scheme, String host, String port, String file) {

    private static final int PORT_MAX = 65_535;

    /** Thrown for an invalid member URL. The message matches etcd's. */
    public static final class Invalid extends Exception {
        private static final long serialVersionUID = 1L;

        Invalid(String reason) {
            super(reason);
        }
    }

    /** Parses one URL, ignoring surrounding whitespace. */
    public static MemberUrl of(String given) throws Invalid {
        String text = trimmed(given);
        UrlParts parts = UrlParts.of(text);
        switch (parts.scheme()) {
            case "unix", "unixs" -> {
                String file = parts.opaque().isEmpty() ? parts.address() + parts.path() : parts.opaque();
                return new MemberUrl(utf8(parts.text()), parts.scheme(), "", "", utf8(file));
            }
            case "http", "https" -> {
                int colon = portColon(parts.address());
                if (colon < 0) throw new Invalid("URL address does not have the form \"host:port\": " + text);
                if (!parts.path().isEmpty()) throw new Invalid("URL must not contain a path: " + text);
                String host = parts.address().substring(0, colon);
                return new MemberUrl(
                        utf8(parts.text()),
                        parts.scheme(),
                        utf8(host.startsWith("[") ? host.substring(1, host.length() - 1) : host),
                        parts.address().substring(colon + 1),
                        "");
            }
            default -> throw new Invalid("URL scheme must be http, https, unix, or unixs: " + text);
        }
    }

    /** Re-parses a string returned by {@link #text}. */
    public static MemberUrl again(String text) {
        try {
            return of(text);
        } catch (Invalid impossible) {
            throw new IllegalStateException("cannot re-parse a validated URL", impossible);
        }
    }

    /** What precedes the port in a URL of any scheme, for comparing hosts. Text without a host stands for itself. */
    public static String hostOf(String url) {
        try {
            String address = UrlParts.of(url).address();
            if (address.isEmpty()) return url;
            int colon = portColon(address);
            return colon < 0 ? address : address.substring(0, colon);
        } catch (Invalid noUrl) {
            return url;
        }
    }

    /** The URLs as a member stores them, sorted. */
    public static List<String> sorted(List<String> given) throws Invalid {
        List<String> texts = new ArrayList<>();
        for (String each : given) texts.add(of(each).text());
        texts.sort(null);
        return texts;
    }

    /** Whether the scheme requires TLS. */
    public boolean secure() {
        return scheme.equals("https") || scheme.equals("unixs");
    }

    /** Whether the URL names a Unix socket, and so has no host or port. */
    public boolean socketFile() {
        return scheme.startsWith("unix");
    }

    /** The port, or the scheme's default if absent. An out-of-range port yields a value above 65535. */
    public int portNumber() {
        if (port.isEmpty()) return secure() ? 443 : 80;
        String digits = port.replaceFirst("^0+(?=.)", "");
        return digits.length() > 9 ? Integer.MAX_VALUE : Integer.parseInt(digits);
    }

    /** Whether the host is an IP literal, which needs no lookup. As in etcd, an address with a zone does not count. */
    public boolean hasAddress() {
        return Ip6Literal.isAddress(host);
    }

    public boolean hasPossiblePort() {
        return portNumber() <= PORT_MAX;
    }

    /** The index of the separator in {@code host:port}, or -1 if the text is not in that form. */
    private static int portColon(String address) {
        int end = address.startsWith("[") ? address.indexOf(']') + 1 : 0;
        String outside = address.substring(end);
        int colon = outside.indexOf(':');
        boolean alone = colon == outside.lastIndexOf(':') && outside.indexOf('[') < 0 && outside.indexOf(']') < 0;
        return colon < 0 || !alone || (end > 0 && colon > 0) ? -1 : end + colon;
    }

    private static String utf8(String bytes) {
        return RawText.of(UrlParts.bytes(bytes));
    }

    /** Trims whitespace by Go's definition, which differs from Java's. */
    private static String trimmed(String text) {
        int from = 0;
        int to = text.length();
        while (from < to && isBlank(text.charAt(from))) from++;
        while (from < to && isBlank(text.charAt(to - 1))) to--;
        return text.substring(from, to);
    }

    private static boolean isBlank(char c) {
        return (c >= '\t' && c <= '\r') || c == 0x85 || Character.isSpaceChar(c);
    }
}
