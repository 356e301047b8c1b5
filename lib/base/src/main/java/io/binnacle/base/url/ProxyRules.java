package io.binnacle.base.url;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What {@code HTTP_PROXY}, {@code HTTPS_PROXY} and {@code NO_PROXY} say, in upper or else in lower case. Nothing is
 * parsed until it is asked for. Immutable.
 */
public final class ProxyRules {
    private static final int HTTP_PORT = 80;
    private static final int PORT_MAX = 65_535;

    /**
     * A forward proxy.
     *
     * @param host in brackets if it is an IPv6 address
     * @param authorization the value of {@code Proxy-Authorization}, if the proxy has a user
     */
    public record Forwarder(String host, int port, @Nullable String authorization) {
        /** The address, without the password. */
        @Override
        public String toString() {
            return host + ":" + port;
        }
    }

    private final String http;
    private final String https;
    private final String exceptions;

    public ProxyRules(Map<String, String> environment) {
        http = variable(environment, "HTTP_PROXY");
        https = variable(environment, "HTTPS_PROXY");
        exceptions = variable(environment, "NO_PROXY").toLowerCase(Locale.ROOT);
    }

    private static String variable(Map<String, String> environment, String name) {
        String upper = environment.getOrDefault(name, "");
        return (upper.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : upper).strip();
    }

    /**
     * The proxy for a member's address as Go chooses it, or null for none: this machine is never behind one.
     *
     * @throws IOException if the variable that applies does not name a usable proxy
     */
    public @Nullable Forwarder forMember(boolean secured, String host, int port) throws IOException {
        if ((secured ? https : http).isEmpty() || isLocal(host) || exempts(host, port)) return null;
        return named(secured);
    }

    /**
     * The proxy in {@code HTTPS_PROXY} or {@code HTTP_PROXY}, or null if that is not set.
     *
     * @throws IOException if it is not usable; the message does not quote the value, which may hold a password
     */
    public @Nullable Forwarder named(boolean secured) throws IOException {
        String text = secured ? https : http;
        if (text.isEmpty()) return null;
        String expected = (secured ? "HTTPS_PROXY" : "HTTP_PROXY")
                + " must name an http:// proxy, such as http://user:password@host:3128";
        URI url;
        try {
            url = new URI(text.contains("://") ? text : "http://" + text);
        } catch (URISyntaxException e) {
            throw new IOException(expected + ": " + e.getReason());
        }
        if (!"http".equalsIgnoreCase(url.getScheme()) || url.getHost() == null || url.getPort() > PORT_MAX) {
            throw new IOException(expected);
        }
        return new Forwarder(url.getHost(), url.getPort() < 0 ? HTTP_PORT : url.getPort(), basic(url.getUserInfo()));
    }

    private static @Nullable String basic(@Nullable String user) {
        if (user == null) return null;
        return "Basic " + Base64.getEncoder().encodeToString((user.contains(":") ? user : user + ":").getBytes(UTF_8));
    }

    /** Whether {@code NO_PROXY} covers the address. An IPv6 host may be in brackets. */
    public boolean exempts(String host, int port) {
        for (String exception : exceptions.split("[,\\s]+", -1)) {
            if (covers(exception, host.toLowerCase(Locale.ROOT), port)) return true;
        }
        return false;
    }

    private static boolean covers(String exception, String host, int port) {
        if (exception.equals("*")) return true;
        if (exception.contains("/")) return inNetwork(exception, literal(host));
        String withPort = ":" + port;
        String name = exception.endsWith(withPort) && literal(exception) == null
                ? exception.substring(0, exception.length() - withPort.length())
                : exception;
        InetAddress address = literal(host);
        if (address != null) return address.equals(literal(name));
        return !name.isEmpty() && ("." + host).endsWith("." + name.replaceFirst("^\\*?\\.", ""));
    }

    private static boolean inNetwork(String network, @Nullable InetAddress host) {
        int slash = network.indexOf('/');
        InetAddress first = literal(network.substring(0, slash));
        String prefixBits = network.substring(slash + 1);
        if (host == null || first == null || !prefixBits.matches("[0-9]{1,3}")) return false;
        byte[] ours = first.getAddress();
        byte[] theirs = host.getAddress();
        int hostBits = ours.length * Byte.SIZE - Integer.parseInt(prefixBits);
        return ours.length == theirs.length
                && new BigInteger(1, ours).xor(new BigInteger(1, theirs)).bitLength() <= hostBits;
    }

    private static boolean isLocal(String host) {
        InetAddress address = literal(host);
        return address == null ? host.isEmpty() || host.equalsIgnoreCase("localhost") : address.isLoopbackAddress();
    }

    private static @Nullable InetAddress literal(String host) {
        boolean bracketed = host.startsWith("[") && host.endsWith("]");
        return IpLiterals.parseOrNull(bracketed ? host.substring(1, host.length() - 1) : host);
    }
}
