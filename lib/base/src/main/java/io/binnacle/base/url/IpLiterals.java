package io.binnacle.base.url;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes IP addresses as Go does. */
public final class IpLiterals {

    private static final Pattern IPV4 = Pattern.compile("[0-9]{1,3}(\\.[0-9]{1,3}){3}");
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
            if (!IPV4.matcher(literal).matches()) {
                return InetAddress.getByName(literal.startsWith("[") ? literal : "[" + literal + "]");
            }
            String[] parts = literal.split("\\.", -1);
            byte[] bytes = new byte[parts.length];
            for (int index = 0; index < parts.length; index++) {
                int part = Integer.parseInt(parts[index]);
                if (part > 255) throw new UnknownHostException(literal);
                bytes[index] = (byte) part;
            }
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException malformed) {
            throw new IllegalArgumentException("not an IP address: " + literal, malformed);
        }
    }

    /** An address in its shortest form, as Go writes it (RFC 5952). */
    public static String format(InetAddress address) {
        byte[] bytes = address.getAddress();
        if (bytes.length == 4) return address.getHostAddress();
        int from = -1;
        int longest = 1; // a single zero group is not compressed
        for (int at = 0; at < 8; at++) {
            int end = at;
            while (end < 8 && bytes[2 * end] == 0 && bytes[2 * end + 1] == 0) end++;
            if (end - at > longest) {
                from = at;
                longest = end - at;
            }
            at = Math.max(at, end - 1);
        }
        StringBuilder text = new StringBuilder();
        for (int at = 0; at < 8; at++) {
            if (at == from) {
                text.append("::");
                at += longest - 1;
            } else {
                if (at > 0 && text.charAt(text.length() - 1) != ':') text.append(':');
                text.append(Integer.toHexString((bytes[2 * at] & 0xff) << 8 | (bytes[2 * at + 1] & 0xff)));
            }
        }
        return text.toString();
    }
}
