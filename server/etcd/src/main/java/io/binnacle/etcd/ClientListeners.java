package io.binnacle.etcd;

import io.binnacle.base.Check;
import io.binnacle.member.consensus.StartError;
import io.binnacle.rpc.netty.RpcServer;
import io.binnacle.rpc.netty.TlsEncryption;
import io.netty.channel.ChannelPipeline;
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
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The listeners of some URLs: plain ones, encrypted ones, and addresses that serve both. */
final class ClientListeners {

    private static final Logger LOG = LoggerFactory.getLogger(ClientListeners.class);

    /** How an address is served; the order is that in which they are bound. */
    private enum Scheme {
        PLAIN,
        TLS,
        BOTH
    }

    /** A way of binding that knows what to do when a port is taken. */
    @FunctionalInterface
    interface Binding {
        /** Binds and keeps the server for the end. */
        RpcServer bind(RpcServer.Builder builder, List<String> urls) throws StartError, IOException;
    }

    /** Encryption that is made when clients are let in: what is wrong with files is found as late as by etcd. */
    private static final class LateEncryption implements RpcServer.Encryption {
        private volatile @Nullable TlsEncryption made;

        @Override
        public void encrypt(ChannelPipeline pipeline) {
            Check.present(made).encrypt(pipeline);
        }
    }

    private final TlsSide tls;
    private final Map<Scheme, RpcServer> servers = new LinkedHashMap<>();
    private final Map<Scheme, LateEncryption> encryptions = new LinkedHashMap<>();

    private ClientListeners(TlsSide tls) {
        this.tls = tls;
    }

    /**
     * Binds all URLs.
     *
     * @param builder describes a server but for its encryption; asked once for each kind
     * @param missing what is said of an encrypted URL without a certificate, with a place for the URL
     */
    static ClientListeners bind(
            List<String> urls, Supplier<RpcServer.Builder> builder, TlsSide tls, Binding binding, String missing)
            throws StartError, IOException {
        for (String url : urls) {
            if (Addresses.isSecure(url) && !tls.hasCertificate()) throw new StartError(missing.formatted(url));
        }
        ClientListeners all = new ClientListeners(tls);
        for (Map.Entry<Scheme, List<String>> kind : kinds(urls).entrySet()) {
            RpcServer.Builder described = builder.get();
            if (kind.getKey() != Scheme.PLAIN) {
                LateEncryption encryption = new LateEncryption();
                all.encryptions.put(kind.getKey(), encryption);
                described = described.encryption(encryption);
            }
            all.servers.put(kind.getKey(), binding.bind(described, kind.getValue()));
        }
        return all;
    }

    /** Binds, and tells in Go's words why that is not possible. */
    static RpcServer bound(RpcServer.Builder builder, List<String> urls) throws StartError, IOException {
        List<SocketAddress> addresses = Addresses.of(urls);
        try {
            return builder.bind(addresses);
        } catch (BindException refused) {
            // Go writes the same words small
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
     * Reads the files for TLS.
     *
     * @throws StartError if they cannot be used
     */
    void encrypt() throws StartError {
        for (Map.Entry<Scheme, LateEncryption> each : encryptions.entrySet()) {
            each.getValue().made = tls.listening(each.getKey() == Scheme.BOTH);
        }
    }

    /**
     * Checks that HTTP/2 can be spoken where it has to be.
     *
     * @throws StartError if the list of suites does not allow it
     */
    void checkSuites() throws StartError {
        if (!encryptions.isEmpty()) tls.checkSuites();
    }

    /** Whether this server is one of them. */
    boolean contains(RpcServer server) {
        return servers.containsValue(server);
    }

    /** Lets clients in; once encryption has been made. */
    void serveQuietly() {
        servers.values().forEach(RpcServer::serve);
    }

    /** Lets clients in, and says so, naming what they may speak; once encryption has been made. */
    void serve(String traffic) {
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

    /** Where the first listener listens. */
    InetSocketAddress firstAddress() {
        return (InetSocketAddress)
                servers.values().iterator().next().addresses().getFirst();
    }
}
