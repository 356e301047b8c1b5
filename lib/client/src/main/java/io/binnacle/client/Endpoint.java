package io.binnacle.client;

import java.util.List;
import java.util.Locale;

/**
 * An address on which a member listens for clients.
 *
 * @param text the original text
 * @param scheme {@code http}, {@code https}, {@code unix}, {@code unixs} or empty
 * @param target {@code host:port} or a socket path
 */
public record Endpoint(String text, String scheme, String target) {
    private static final int PORT_MAX = 65_535;

    /**
     * Parses an endpoint from the command line. Only a URL's scheme and address are used; user info, path and query
     * mean nothing to gRPC. Text that is neither a URL nor {@code host:port} is rejected at dial time ({@link #flaw}).
     */
    public static Endpoint of(String text) {
        String given = text.strip();
        int colon = given.indexOf(':');
        String scheme = given.substring(0, Math.max(0, colon)).toLowerCase(Locale.ROOT);
        boolean slashes = given.startsWith("//", colon + 1);
        String rest = given.substring(colon + (slashes ? 3 : 1));
        if (List.of("unix", "unixs").contains(scheme)) return new Endpoint(text, scheme, before(rest, "?#"));
        return slashes && List.of("http", "https").contains(scheme)
                ? new Endpoint(text, scheme, address(given))
                : new Endpoint(text, "", given);
    }

    /** Returns the host and port of a URL with any scheme, or the text unchanged if it is not a URL. */
    public static String address(String url) {
        int scheme = url.indexOf("://");
        if (scheme < 0) return url;
        String authority = before(url.substring(scheme + 3), "/?#");
        String address = authority.substring(authority.lastIndexOf('@') + 1);
        boolean readable = isPort(address.substring(portColon(address) + 1)) && !crowded(address);
        return readable ? address.replace("%25", "%") : url; // the percent sign of an IPv6 zone
    }

    private static String before(String text, String ends) {
        int end = 0;
        while (end < text.length() && ends.indexOf(text.charAt(end)) < 0) end++;
        return text.substring(0, end);
    }

    /** The index of the colon before the port, or the last index if there is no port. */
    private static int portColon(String target) {
        int colon = target.lastIndexOf(':');
        return colon < 0 || colon < target.lastIndexOf(']') ? target.length() - 1 : colon;
    }

    /** Whether there is an unbracketed colon before the port separator. */
    private static boolean crowded(String target) {
        int colon = target.lastIndexOf(':');
        return target.indexOf(':') < colon && !target.startsWith("[");
    }

    private static boolean isPort(String text) {
        return text.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    }

    /** Whether it is a Unix socket. */
    public boolean socketFile() {
        return scheme.startsWith("unix");
    }

    /** Whether the connection uses TLS, given whether any TLS options were configured. */
    public boolean secured(boolean tlsConfigured) {
        return switch (scheme) {
            case "https", "unixs" -> true;
            case "http" -> false;
            default -> tlsConfigured;
        };
    }

    /** The reason this endpoint cannot be dialled, worded as in Go's net package; empty if it is valid. */
    public String flaw() {
        if (target.isEmpty()) return "missing address";
        if (socketFile()) return "";
        int colon = portColon(target);
        if (target.charAt(colon) != ':') return "address " + target + ": missing port in address";
        if (crowded(target)) return "address " + target + ": too many colons in address";
        String port = target.substring(colon + 1);
        if (!isPort(port)) return "lookup tcp/" + port + ": unknown port";
        return port.length() > 5 || (!port.isEmpty() && Integer.parseInt(port) > PORT_MAX)
                ? "address " + port + ": invalid port"
                : "";
    }

    /** The host without brackets. */
    public String host() {
        int colon = target.lastIndexOf(':');
        String host = colon < 0 ? target : target.substring(0, colon);
        return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
    }

    /** The port; 0 if it is missing or invalid. */
    public int port() {
        int colon = target.lastIndexOf(':');
        String port = colon < 0 ? "" : target.substring(colon + 1);
        return port.matches("[0-9]{1,5}") && Integer.parseInt(port) <= PORT_MAX ? Integer.parseInt(port) : 0;
    }
}
