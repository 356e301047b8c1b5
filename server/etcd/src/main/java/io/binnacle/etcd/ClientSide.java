package io.binnacle.etcd;

import io.binnacle.base.Check;
import io.binnacle.etcd.config.ServerConfig;
import io.binnacle.etcd.http.AccessControl;
import io.binnacle.etcd.http.ClientHttp;
import io.binnacle.etcd.http.DebugVars;
import io.binnacle.etcd.http.Profiles;
import io.binnacle.etcd.metrics.Metrics;
import io.binnacle.etcd.net.CertificateWatch;
import io.binnacle.etcd.net.ClientListeners;
import io.binnacle.etcd.net.HostShares;
import io.binnacle.etcd.net.TlsSide;
import io.binnacle.io.Offload;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.serving.service.Services;
import io.binnacle.member.wiring.WiredMember;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.netty.RpcConfig;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's client-facing endpoints: gRPC and HTTP, on shared or separate ports, and the metrics ports. Confined to
 * the startup thread.
 */
final class ClientSide {

    private static final Logger LOG = LoggerFactory.getLogger(ClientSide.class);
    private static final String NO_CERTIFICATE =
            "TLS key/cert (--cert-file, --key-file) must be provided for client url %s with HTTPS scheme";

    private final ServerConfig config;
    private final RpcLoops loops;
    private final HostShares shares;
    private final LocalMember member;
    private final Metrics metrics;
    private final TlsSide tls;
    private @Nullable ClientListeners listeners;
    private @Nullable ClientListeners apart; // HTTP-only listeners, often none
    private boolean sheds; // guarded by this
    private boolean probesOnly; // guarded by this

    ClientSide(
            ServerConfig config, RpcLoops loops, HostShares shares, LocalMember member, Metrics metrics, TlsSide tls) {
        this.config = config;
        this.loops = loops;
        this.shares = shares;
        this.member = member;
        this.metrics = metrics;
        this.tls = tls;
    }

    /** Binds the client URLs without accepting connections yet. */
    void bind(
            List<RpcMethod> methods, WiredMember wired, List<String> commandLine, Offload offload, List<RpcServer> open)
            throws StartError, IOException {
        ClientHttp http = http(methods, wired, commandLine, offload);
        List<String> webUrls = webUrls();
        listeners = ClientListeners.bind(
                config.network().listenClientUrls(),
                () -> port(methods, webUrls.isEmpty() ? http : null),
                tls,
                open,
                NO_CERTIFICATE);
        apart = ClientListeners.bind(webUrls, () -> port(List.of(), http), tls, open, NO_CERTIFICATE);
    }

    /** Drops the gRPC clients, or takes them again. Call from any thread that was started after {@link #bind}. */
    synchronized void shed(boolean now) {
        sheds = now;
        Check.present(listeners).shed(sheds || probesOnly);
    }

    private synchronized void probesOnly(boolean now) {
        probesOnly = now;
        shed(sheds);
    }

    /** Opens the ports of a member that waits, so that it passes liveness probes and can say what it waits for. */
    void serveProbes() throws StartError {
        encrypt();
        probesOnly(true);
        Check.present(apart).serveQuietly();
        Check.present(listeners).serveQuietly();
    }

    private ClientHttp http(List<RpcMethod> methods, WiredMember wired, List<String> commandLine, Offload offload) {
        boolean certificates =
                config.clientTls().clientCertAuth() && config.http().grpcGateway();
        AccessControl access = new AccessControl(
                config.http(), () -> certificates && member.published().auth().enabled());
        List<ClientHttp.Mount> mounts = new ArrayList<>();
        if (config.http().grpcGateway()) {
            JsonApi gateway = new JsonApi(
                    methods,
                    metrics.rpc(),
                    loops.loops().size(),
                    receiveBytesMax(),
                    config.grpc().maxConcurrentStreams());
            mounts.add(new ClientHttp.Mount(JsonApi.PREFIX, gateway::handle));
        }
        if (config.http().pprof()) {
            LOG.atInfo().addKeyValue("path", "/debug/pprof").log("pprof is enabled");
            mounts.add(new Profiles(commandLine, offload).mount());
        }
        Map<String, HttpHandler> pages = new HashMap<>(wired.pages());
        pages.put("/debug/vars", new DebugVars(member, commandLine));
        boolean servesKeys =
                config.http().grpcGateway() || config.http().listenUrls().isEmpty();
        Predicate<HttpExchange> readsKeys = exchange -> servesKeys && wired.mayReadKeys(exchange);
        return ClientHttp.clientPort(member, metrics, offload, access, readsKeys, pages, mounts);
    }

    private List<String> webUrls() throws StartError {
        List<String> urls = config.http().listenUrls();
        for (String url : urls) {
            if (config.network().listenClientUrls().contains(url)) {
                throw new StartError(
                        "cannot bind both --listen-client-urls and --listen-client-http-urls on the same url " + url);
            }
        }
        return urls;
    }

    private int receiveBytesMax() {
        return config.grpc().maxRequestBytes() + Services.GRPC_OVERHEAD_BYTES;
    }

    /** Configures a client port. gRPC is off if there are no methods, and HTTP is off if there is no handler. */
    private RpcServer.Builder port(List<RpcMethod> methods, @Nullable ClientHttp http) {
        RpcServer.Builder builder = ClientListeners.builder(loops, config).limits(shares.clients());
        if (http != null) builder = builder.http(http);
        return builder.methods(methods)
                .observer(metrics.rpc())
                .config(RpcConfig.defaults()
                        .withReceiveBytesMax(receiveBytesMax())
                        .withMaxConcurrentStreams(config.grpc().maxConcurrentStreams())
                        .withKeepAlive(
                                config.grpc().keepaliveMinTimeNanos(),
                                config.grpc().keepaliveIntervalNanos(),
                                config.grpc().keepaliveTimeoutNanos()));
    }

    /**
     * Loads the TLS files.
     *
     * @throws StartError if they are unusable
     */
    void encrypt() throws StartError {
        String stage = "registerGateway failed";
        try {
            Check.present(listeners).encrypt();
            Check.present(apart).encrypt();
            stage = "Configure https server failed";
            Check.present(listeners).checkSuites();
            Check.present(apart).checkSuites();
        } catch (StartError unusable) {
            LOG.atError().addKeyValue("error", unusable.getMessage()).log(stage);
            throw unusable;
        }
    }

    /** Starts accepting clients. */
    void serve() {
        probesOnly(false);
        Check.present(apart).serve("http");
        Check.present(listeners).serve(config.http().listenUrls().isEmpty() ? "grpc+http" : "grpc");
    }

    /** Binds the metrics URLs and starts serving them immediately. */
    void serveMetrics(Offload offload, List<RpcServer> open) throws StartError, IOException {
        if (config.network().listenMetricsUrls().isEmpty()) return;
        ClientListeners metricsOnly = ClientListeners.bind(
                config.network().listenMetricsUrls(),
                () -> ClientListeners.builder(loops, config)
                        .limits(shares.metrics())
                        .http(ClientHttp.metricsPort(member, metrics, offload)),
                tls,
                open,
                "client TLS key/cert (--cert-file, --key-file) must be provided for metrics secure url");
        metricsOnly.encrypt();
        metricsOnly.serveQuietly();
        for (String url : config.network().listenMetricsUrls()) {
            LOG.atInfo().addKeyValue("address", url).log("serving metrics");
        }
    }

    /** The first client listener's address, with the OS-assigned port if port 0 was requested. */
    InetSocketAddress firstAddress() {
        return Check.present(listeners).firstAddress();
    }

    /** Prepares TLS for the client listeners, with etcd's log lines and warnings. */
    static TlsSide tls(ServerConfig config, SecureRandom secrets, CertificateWatch watch) throws StartError {
        List<String> urls = config.network().listenClientUrls();
        LOG.atInfo().addKeyValue("listen-client-urls", urls).log("configuring client listeners");
        TlsSide tls = TlsSide.of(
                "client", config.clientTls(), urls, config.directories().dataDir(), secrets, watch);
        tls.warnOfPlain(urls, "http or unix", "client-cert-auth");
        return tls;
    }
}
