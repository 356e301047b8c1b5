package io.binnacle.etcd.net;

import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners for a set of URLs. Each address serves plaintext, TLS or both. */
public final class ClientListeners {

    private static final Logger LOG = LoggerFactory.getLogger(ClientListeners.class);

    /** How an address is served. Declared in bind order. */
    private enum Scheme {
        PLAIN,
        TLS,
        BOTH
    }

    private final TlsSide tls;
    private final Map<Scheme, RpcServer> servers = new LinkedHashMap<>();

    private ClientListeners(TlsSide tls) {
        this.tls = tls;
    }

    /** Begins a server with the socket options that all of a member's ports have. */
    public static RpcServer.Builder builder(RpcLoops loops, ServerConfig config) {
        return RpcServer.builder(loops).reusePort(config.network().socketReusePort());
    }

    /**
     * Binds all URLs.
     *
     * @param builder supplies the server configuration, without encryption; called once per scheme
     * @param open gets each server as soon as it is bound, so that the caller can close it even after a failure
     * @param missing error message for a TLS URL without a certificate, with a placeholder for the URL
     */
    public static ClientListeners bind(
            List<String> urls, Supplier<RpcServer.Builder> builder, TlsSide tls, List<RpcServer> open, String missing)
            throws StartError, IOException {
        for (String url : urls) {
            if (Addresses.isSecure(url) && !tls.hasCertificate()) throw new StartError(missing.formatted(url));
        }
        ClientListeners all = new ClientListeners(tls);
        for (Map.Entry<Scheme, List<String>> kind : kinds(urls).entrySet()) {
            RpcServer.Builder described = builder.get();
            if (kind.getKey() != Scheme.PLAIN)
                described = described.encryption(tls.later(kind.getKey() == Scheme.BOTH));
            open.add(bound(described, kind.getValue()));
            all.servers.put(kind.getKey(), open.getLast());
        }
        return all;
    }

    /** Binds the URLs, reporting a failure with Go's error message. */
    static RpcServer bound(RpcServer.Builder builder, List<String> urls) throws StartError, IOException {
        List<SocketAddress> addresses = Addresses.of(urls);
        try {
            return builder.bind(addresses);
        } catch (BindException refused) {
            // Go uses the same text in lower case
            String why = String.valueOf(refused.getMessage()).toLowerCase(Locale.ROOT);
            String network = urls.getFirst().startsWith("unix") ? "unix " : "tcp ";
            throw new StartError(
                    "listen " + network + Addresses.text(addresses.getFirst()) + ": bind: " + why, refused);
        }
    }

    private static Map<Scheme, List<String>> kinds(List<String> urls) throws StartError {
        Map<SocketAddress, List<String>> byAddress = new LinkedHashMap<>();
        for (String url : urls) {
            byAddress
                    .computeIfAbsent(Addresses.of(List.of(url)).getFirst(), address -> new ArrayList<>())
                    .add(url);
        }
        Map<Scheme, List<String>> kinds = new LinkedHashMap<>();
        for (List<String> same : byAddress.values()) {
            boolean tls = same.stream().anyMatch(Addresses::isSecure);
            boolean plain = !same.stream().allMatch(Addresses::isSecure);
            Scheme scheme = tls && plain ? Scheme.BOTH : tls ? Scheme.TLS : Scheme.PLAIN;
            kinds.computeIfAbsent(scheme, each -> new ArrayList<>()).addAll(same);
        }
        return kinds;
    }

    /**
     * Loads the TLS files.
     *
     * @throws StartError if they are unusable
     */
    public void encrypt() throws StartError {
        for (Scheme scheme : servers.keySet()) {
            if (scheme != Scheme.PLAIN) tls.load(scheme == Scheme.BOTH);
        }
    }

    /**
     * Checks that the cipher suites support HTTP/2 where it is required.
     *
     * @throws StartError if they do not
     */
    public void checkSuites() throws StartError {
        if (servers.containsKey(Scheme.TLS) || servers.containsKey(Scheme.BOTH)) tls.checkSuites();
    }

    /** Whether anyone is connected, even if the handshake has not finished. */
    public boolean hasConnections() {
        return servers.values().stream().anyMatch(server -> server.connectionCount() > 0);
    }

    /** Whether the server is one of these listeners. */
    public boolean contains(RpcServer server) {
        return servers.containsValue(server);
    }

    /** See {@link RpcServer#shed}. */
    public void shed(boolean now) {
        servers.values().forEach(server -> server.shed(now));
    }

    /** Starts accepting clients. Call after TLS is set up. */
    public void serveQuietly() {
        servers.values().forEach(RpcServer::serve);
    }

    /** Starts accepting clients and logs the kind of traffic served. Call after TLS is set up. */
    public void serve(String traffic) {
        servers.forEach((scheme, server) -> {
            server.serve();
            for (SocketAddress address : server.addresses()) {
                String text = Addresses.text(address);
                if (scheme != Scheme.TLS) {
                    serving(traffic, text, "serving client traffic insecurely; this is strongly discouraged!");
                }
                if (scheme != Scheme.PLAIN) serving(traffic, text, "serving client traffic securely");
            }
        });
    }

    private static void serving(String traffic, String address, String line) {
        LOG.atInfo()
                .addKeyValue("traffic", traffic)
                .addKeyValue("address", address)
                .log(line);
    }

    public InetSocketAddress firstAddress() {
        return (InetSocketAddress)
                servers.values().iterator().next().addresses().getFirst();
    }
}
