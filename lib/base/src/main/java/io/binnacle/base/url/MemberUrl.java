package io.binnacle.base.url;

import io.binnacle.base.command.RawText;
import java.util.ArrayList;
import java.util.List;

/**
 * The URL of a member, read by the rules of etcd and so of Go: for flags, for requests and for what is dialled. Any
 * text is either read or refused with {@link Invalid}.
 *
 * @param text as etcd stores and prints it
 * @param scheme http, https, unix or unixs
 * @param host name or address, an IPv6 address without brackets; empty for none and for a socket file
 * @param port its digits, which may stand for more than there are ports; empty for none
 * @param file the path of a socket file; else empty
 */
public record MemberUrl(String text, String scheme, String host, String port, String file) {

    private static final int PORT_MAX = 65_535;

    /** The text is not the URL of a member; the message says why, in etcd's words. */
    public static final class Invalid extends Exception {
        private static final long serialVersionUID = 1L;

        Invalid(String reason) {
            super(reason);
        }
    }

    /** Reads one URL; blanks around it do not count. */
    public static MemberUrl of(String given) throws Invalid {
        String text = trimmed(given);
        UrlParts parts = UrlParts.of(text);
        switch (parts.scheme()) {
            case "unix", "unixs" -> {
                String file = parts.opaque().isEmpty() ? parts.address() + parts.path() : parts.opaque();
                return new MemberUrl(RawText.of(UrlParts.bytes(parts.text())), parts.scheme(), "", "", utf8(file));
            }
            case "http", "https" -> {
                int colon = portColon(parts.address());
                if (colon < 0) throw new Invalid("URL address does not have the form \"host:port\": " + text);
                if (!parts.path().isEmpty()) throw new Invalid("URL must not contain a path: " + text);
                String host = parts.address().substring(0, colon);
                return new MemberUrl(
                        RawText.of(UrlParts.bytes(parts.text())),
                        parts.scheme(),
                        utf8(host.startsWith("[") ? host.substring(1, host.length() - 1) : host),
                        parts.address().substring(colon + 1),
                        "");
            }
            default -> throw new Invalid("URL scheme must be http, https, unix, or unixs: " + text);
        }
    }

    /** Reads once more what {@link #text} has given. */
    public static MemberUrl again(String text) {
        try {
            return of(text);
        } catch (Invalid impossible) {
            throw new IllegalStateException("a URL that was right before", impossible);
        }
    }

    /** The URLs as a member stores them, sorted. */
    public static List<String> sorted(List<String> given) throws Invalid {
        List<String> texts = new ArrayList<>();
        for (String each : given) texts.add(of(each).text());
        texts.sort(null);
        return texts;
    }

    /** Whether it asks for TLS. */
    public boolean secure() {
        return scheme.equals("https") || scheme.equals("unixs");
    }

    /** Whether it names a socket file, and so neither host nor port. */
    public boolean socketFile() {
        return scheme.startsWith("unix");
    }

    /** The port, that of the scheme where none is given; above 65535 for any number that is not a port. */
    public int portNumber() {
        if (port.isEmpty()) return secure() ? 443 : 80;
        String digits = port.replaceFirst("^0+(?=.)", "");
        return digits.length() > 9 ? Integer.MAX_VALUE : Integer.parseInt(digits);
    }

    /** Whether the host is an address, which needs no look-up; one with a zone is none for etcd. */
    public boolean hasAddress() {
        return Ip6Literal.isAddress(host);
    }

    /** Whether there can be such a port at all. */
    public boolean hasPossiblePort() {
        return portNumber() <= PORT_MAX;
    }

    /** Where the port's colon stands in {@code host:port}; -1 if the text has another form. */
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

    /** Without Go's blanks at its ends; Java has another idea of them. */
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
