package io.binnacle.cloud.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Chooses proxies by {@code HTTP_PROXY}, {@code HTTPS_PROXY} and {@code NO_PROXY}. Immutable. */
public final class Proxies extends ProxySelector {
    private static final int HTTP_PORT = 80;
    private static final int HTTPS_PORT = 443;

    private final Map<String, URI> byScheme = new HashMap<>();
    private final List<String> exceptions;

    /** Fails if a variable does not name a usable proxy. */
    public Proxies(Map<String, String> environment) throws IOException {
        for (String scheme : List.of("http", "https")) {
            String name = scheme.toUpperCase(Locale.ROOT) + "_PROXY";
            String text = variable(environment, name);
            if (text.isEmpty()) continue;
            if (!text.contains("://")) text = "http://" + text;
            if (!text.startsWith("http://")) throw new IOException(name + " must name an http:// proxy");
            byScheme.put(scheme, Urls.parse(name, text));
        }
        exceptions = List.of(
                variable(environment, "NO_PROXY").toLowerCase(Locale.ROOT).split("[,\\s]+", -1));
    }

    private static String variable(Map<String, String> environment, String name) {
        String upper = environment.getOrDefault(name, "");
        return (upper.isEmpty() ? environment.getOrDefault(name.toLowerCase(Locale.ROOT), "") : upper).strip();
    }

    @Override
    public List<Proxy> select(URI target) {
        return List.of(proxy(target)
                .map(url -> new Proxy(Proxy.Type.HTTP, InetSocketAddress.createUnresolved(url.getHost(), port(url))))
                .orElse(Proxy.NO_PROXY));
    }

    /** The value of {@code Proxy-Authorization}, if the target's proxy has a user. */
    public Optional<String> authorization(URI target) {
        return proxy(target)
                .map(URI::getUserInfo)
                .map(user -> "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
    }

    /** Names the target, and its proxy, for a message. */
    String route(URI target) {
        return address(target)
                + proxy(target).map(url -> " through the proxy " + address(url)).orElse("");
    }

    private Optional<URI> proxy(URI target) {
        return Optional.ofNullable(byScheme.get(target.getScheme()))
                .filter(_ -> exceptions.stream().noneMatch(exception -> covers(exception, target)));
    }

    private static boolean covers(String exception, URI target) {
        String host = target.getHost().toLowerCase(Locale.ROOT);
        if (exception.equals("*") || host.equals("[" + exception + "]")) return true;
        if (exception.contains("/")) return inNetwork(exception, host);
        String domain = "." + exception.replaceFirst("^\\*?\\.", "");
        return !exception.isEmpty()
                && (("." + host).endsWith(domain) || ("." + host + ":" + port(target)).endsWith(domain));
    }

    private static boolean inNetwork(String network, String host) {
        int slash = network.indexOf('/');
        try {
            byte[] first = InetAddress.ofLiteral(network.substring(0, slash)).getAddress();
            byte[] address = InetAddress.ofLiteral(host).getAddress();
            int hostBits = first.length * Byte.SIZE - Integer.parseInt(network.substring(slash + 1));
            return first.length == address.length
                    && new BigInteger(1, first).xor(new BigInteger(1, address)).bitLength() <= hostBits;
        } catch (IllegalArgumentException e) {
            return false; // the host is a name, or the entry is not a network
        }
    }

    private static String address(URI url) {
        return url.getHost() + ":" + port(url);
    }

    private static int port(URI url) {
        if (url.getPort() >= 0) return url.getPort();
        return url.getScheme().equals("https") ? HTTPS_PORT : HTTP_PORT;
    }

    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {
        // The request fails and says why; there is no other proxy to try.
    }
}
