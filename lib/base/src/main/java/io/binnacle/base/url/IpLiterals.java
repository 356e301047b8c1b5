package io.binnacle.base.url;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes IP addresses as Go does. */
public final class IpLiterals {

    private static final String OCTET = "(25[0-5]|2[0-4][0-9]|[01]?[0-9]?[0-9])";
    private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern LITERAL = Pattern.compile(IPV4 + "|[0-9a-fA-F:]*:[0-9a-fA-F:.]*");

    private IpLiterals() {}

    /** Parses an IP literal, or returns null for a host name. Performs no DNS lookup. */
    public static @Nullable InetAddress parseOrNull(String text) {
        if (!LITERAL.matcher(text).matches()) return null;
        try {
            return parse(text);
        } catch (IllegalArgumentException malformed) {
            return null; // a name that looks like an address
        }
    }

    /**
     * Parses an IP literal, which for IPv6 may have brackets and a zone. Performs no DNS lookup.
     *
     * @throws IllegalArgumentException if it is none
     */
    public static InetAddress parse(String literal) {
        try {
            // In brackets, the JDK does not take it for a name.
            boolean unmistakable =
                    literal.startsWith("[") || IPV4.matcher(literal).matches();
            return InetAddress.getByName(unmistakable ? literal : "[" + literal + "]");
        } catch (UnknownHostException malformed) {
            throw new IllegalArgumentException("not an IP address: " + literal, malformed);
        }
    }

    /** An address in its shortest form, as Go writes it (RFC 5952). */
    public static String format(InetAddress address) {
        String full = address.getHostAddress().replaceFirst("%.*", "");
        for (int zeros = 8; zeros > 1; zeros--) { // the first of the longest runs; a single zero group stays
            int at = (":" + full + ":").indexOf(":0".repeat(zeros) + ":");
            if (at < 0) continue;
            return full.substring(0, Math.max(0, at - 1)) + "::"
                    + full.substring(Math.min(full.length(), at + 2 * zeros));
        }
        return full;
    }
}
