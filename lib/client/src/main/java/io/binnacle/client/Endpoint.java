package io.binnacle.client;

import java.util.List;
import java.util.Locale;

/**
 * Where a member listens for clients.
 *
 * @param text as it was given
 * @param scheme {@code http}, {@code https}, {@code unix}, {@code unixs} or empty
 * @param target {@code host:port} or the path of a socket
 */
public record Endpoint(String text, String scheme, String target) {
    private static final int PORT_MAX = 65_535;

    /**
     * Reads one from the command line. Of a URL only the scheme and what follows it count: users, paths and queries say
     * nothing to gRPC. What is neither a URL nor {@code host:port} is found wanting when it is dialled ({@link #flaw}).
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

    /** Host and port of a URL of whatever scheme; the text itself where it is none. */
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

    /** Where the port's colon is; the end where there is no port. */
    private static int portColon(String target) {
        int colon = target.lastIndexOf(':');
        return colon < 0 || colon < target.lastIndexOf(']') ? target.length() - 1 : colon;
    }

    /** Whether there is a colon before the port's that is not in brackets. */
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

    /** Whether the connection is secured, given whether anything was said about TLS. */
    public boolean secured(boolean tlsConfigured) {
        return switch (scheme) {
            case "https", "unixs" -> true;
            case "http" -> false;
            default -> tlsConfigured;
        };
    }

    /** Why nobody can be dialled there, in the words of Go's package net; empty where somebody can. */
    String flaw() {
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

    /** The port; 0 where none can be read. */
    public int port() {
        int colon = target.lastIndexOf(':');
        String port = colon < 0 ? "" : target.substring(colon + 1);
        return port.matches("[0-9]{1,5}") && Integer.parseInt(port) <= PORT_MAX ? Integer.parseInt(port) : 0;
    }
}
