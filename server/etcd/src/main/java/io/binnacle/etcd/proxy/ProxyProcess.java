package io.binnacle.etcd.proxy;

import io.binnacle.base.Parallelism;
import io.binnacle.base.Release;
import io.binnacle.base.Threads;
import io.binnacle.base.metrics.Series;
import io.binnacle.client.ChannelSettings;
import io.binnacle.client.Endpoint;
import io.binnacle.client.dns.ClientRecord;
import io.binnacle.client.dns.LookupFailure;
import io.binnacle.command.FlagValues;
import io.binnacle.etcd.config.TlsFlags;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.http.ClientHttp;
import io.binnacle.etcd.http.Profiles;
import io.binnacle.etcd.log.Markers;
import io.binnacle.etcd.metrics.LimitSeries;
import io.binnacle.etcd.metrics.RpcSeries;
import io.binnacle.etcd.metrics.UnexpectedErrors;
import io.binnacle.etcd.net.Addresses;
import io.binnacle.etcd.net.CertificateWatch;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.etcd.net.ClientListeners;
import io.binnacle.etcd.net.HostShares;
import io.binnacle.etcd.net.TlsSide;
import io.binnacle.io.Offload;
import io.binnacle.io.SystemClock;
import io.binnacle.io.VirtualThreadOffload;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.proxy.grpc.GrpcProxy;
import io.binnacle.proxy.grpc.ProxySettings;
import io.binnacle.proxy.grpc.Upstream;
import io.binnacle.proxy.tcp.NamedMembers;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.netty.NettyHttpClient;
import io.binnacle.rpc.netty.RpcConfig;
import io.binnacle.rpc.netty.RpcLoops;
import io.binnacle.rpc.netty.RpcServer;
import io.binnacle.rpc.netty.TlsDialling;
import io.binnacle.tls.HostNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running {@code etcd grpc-proxy}: its listeners and its connections to the cluster. Started once and stopped once.
 */
final class ProxyProcess implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ProxyProcess.class);
    private static final String NO_CERTIFICATE = "cannot listen on TLS for %s: KeyFile and CertFile are not presented";
    private static final Pattern ADDRESS = Pattern.compile("(\\[[0-9a-fA-F:.]+]|[A-Za-z0-9.-]*):[0-9]{1,5}");
    /** Allowance for gRPC overhead on top of the maximum message size. */
    private static final int OVERHEAD_BYTES = 512 * 1024;

    private static final int RECEIVE_BYTES_MIN = 4 << 20;
    private static final long CONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);
    private static final int GREETINGS_MAX = 3;
    private static final long DRAIN_NANOS_MAX = TimeUnit.SECONDS.toNanos(2);

    private final FlagValues flags;
    private final UnexpectedErrors unexpected = new UnexpectedErrors(new SystemClock());
    private final CertificateWatch certificates = new CertificateWatch();
    private final RpcLoops loops;
    private final HostShares shares;
    private final List<Runnable> endings = new ArrayList<>(); // component shutdown actions, in start order
    private final List<RpcServer> listeners = new ArrayList<>(); // that of the clients comes first

    private ProxyProcess(FlagValues flags) {
        this.flags = flags;
        this.loops = RpcLoops.start(Parallelism.PROCESS.half(), "client", unexpected);
        this.shares = HostShares.ofProcess(loops.loops().size());
    }

    /** Halts on a broken invariant, since it is unsafe to continue. */
    private static void failed(Throwable failed) {
        LOG.atError()
                .addMarker(Markers.FATAL)
                .setCause(failed)
                .log("the proxy cannot continue: " + failed.getMessage());
        Runtime.getRuntime().halt(1);
    }

    /**
     * Starts the proxy and begins accepting clients.
     *
     * @param flags the command's flags, already validated individually
     * @param commandLine shown by the debug endpoints
     */
    static ProxyProcess start(FlagValues flags, List<String> commandLine)
            throws StartError, IOException, GeneralSecurityException, ConfigError, InterruptedException {
        ProxyProcess proxy = new ProxyProcess(flags);
        boolean done = false;
        try {
            proxy.open(commandLine);
            done = true;
            return proxy;
        } finally {
            if (!done) proxy.close();
        }
    }

    private void open(List<String> commandLine)
            throws StartError, IOException, GeneralSecurityException, ConfigError, InterruptedException {
        Offload offload = new VirtualThreadOffload("offload", ProxyProcess::failed);
        String listen = flags.string("listen-addr");
        boolean secure = flags.bool("auto-tls")
                || !(flags.string("cert-file") + flags.string("key-file") + flags.string("trusted-ca-file")).isEmpty();
        String url = url(secure, listen);
        TlsSide tls = tls(url);
        List<String> endpoints = endpoints();
        ClientFiles files = memberFiles();
        boolean said = !(files.certificate() + files.authorities()).isEmpty() || files.unchecked();
        // The first endpoint's scheme decides whether to use TLS. Without a scheme, use TLS if any certificate option
        // is set.
        SSLContext context = Endpoint.of(endpoints.getFirst()).secured(said)
                ? files.context(certificates, pair -> refuseNamed(pair.chain(), files.certificate()))
                : null;
        Upstream upstream = upstream(endpoints, context, !files.unchecked());
        GrpcProxy proxy = new GrpcProxy(upstream, settings());
        endings.add(proxy::close);
        Upstream self = self(secure);
        endings.add(self::close);
        RpcSeries rpc = new RpcSeries(false);
        Series series = ProxyHttp.series(
                proxy, rpc, unexpected, certificates, new LimitSeries(shares, loops.memory(), new SystemClock()));
        MemberMetrics metrics = new MemberMetrics(
                new NettyHttpClient(
                        loops, new TlsDialling(files.dialSettings(certificates)), null, shares.forwardsPerLoop()),
                endpoints.stream().map(Endpoint::of).toList(),
                said);
        HttpRoutes routes = ProxyHttp.routes(upstream, self, series, metrics, offload);
        ClientHttp http = ClientHttp.proxyPort(
                routes, flags.bool("enable-pprof") ? List.of(new Profiles(commandLine, offload).mount()) : List.of());
        List<RpcMethod> methods =
                flags.bool("experimental-enable-grpc-logging") ? CallLog.of(proxy.methods()) : proxy.methods();
        greet(upstream);
        ClientListeners clients = ClientListeners.bind(
                List.of(url),
                () -> RpcServer.builder(loops)
                        .limits(shares.clients())
                        .methods(methods)
                        .http(http)
                        .observer(rpc)
                        .config(limits()),
                tls,
                listeners,
                NO_CERTIFICATE);
        LOG.atInfo().addKeyValue("address", listen).log("listening for gRPC proxy client requests");
        tls.announce();
        clients.encrypt();
        serveMetrics(http, tls);
        clients.serveQuietly();
        proxy.start();
        LOG.atInfo()
                .addKeyValue("address", Addresses.text(clients.firstAddress()))
                .log("started gRPC proxy");
    }

    /** Serves the HTTP endpoints on {@code --metrics-addr} too, if it is set. */
    private void serveMetrics(ClientHttp http, TlsSide tls) throws StartError, IOException, ConfigError {
        String metricsUrl = flags.string("metrics-addr");
        if (metricsUrl.isEmpty()) return;
        if (!metricsUrl.contains("://")) throw new ConfigError("cannot parse \"" + metricsUrl + "\"");
        String address = metricsUrl.substring(metricsUrl.indexOf("://") + 3);
        ClientListeners apart = ClientListeners.bind(
                List.of(url(Addresses.isSecure(metricsUrl), address)),
                () -> RpcServer.builder(loops).limits(shares.metrics()).http(http),
                tls,
                listeners,
                NO_CERTIFICATE);
        apart.encrypt();
        apart.serveQuietly();
        LOG.atInfo().addKeyValue("address", metricsUrl).log("gRPC proxy listening for metrics");
    }

    /**
     * Connects to the cluster and sends a request to warm up the connection for the first client. The proxy starts even
     * if no member is reachable.
     */
    private static void greet(Upstream cluster) throws InterruptedException {
        if (!cluster.connect(CONNECT_NANOS_MAX)) return;
        for (int round = 0; round < GREETINGS_MAX && !GrpcProxy.trouble(cluster).isEmpty(); round++) {
            LOG.debug("the cluster is not responding yet");
        }
    }

    private static String url(boolean secure, String address) throws StartError {
        int colon = address.lastIndexOf(':');
        if (colon < 0 || address.endsWith("]")) {
            throw new StartError("listen tcp: address " + address + ": missing port in address");
        }
        if (!ADDRESS.matcher(address).matches()) {
            throw new StartError("listen tcp: address " + address + ": expected host:port");
        }
        return (secure ? "https://" : "http://") + (colon == 0 ? "0.0.0.0" : "") + address;
    }

    private TlsSide tls(String url) throws StartError, ConfigError {
        TlsFlags given = new TlsFlags(
                flags.string("cert-file"),
                flags.string("key-file"),
                "",
                "",
                false,
                flags.string("trusted-ca-file"),
                flags.string("client-crl-file"),
                List.of(),
                List.of(),
                false,
                flags.strings("listen-cipher-suites"),
                TlsFlags.versions(flags.string("tls-min-version"), flags.string("tls-max-version")),
                flags.bool("auto-tls"),
                flags.number("self-signed-cert-validity"));
        return TlsSide.of(
                "proxy", given, List.of(url), Path.of(flags.string("data-dir")), new SecureRandom(), certificates);
    }

    private RpcConfig limits() {
        long longest =
                Math.clamp(flags.number("max-send-bytes") + OVERHEAD_BYTES, RECEIVE_BYTES_MIN, Integer.MAX_VALUE);
        return RpcConfig.defaults()
                .withReceiveBytesMax((int) longest)
                .withMaxConcurrentStreams(flags.number("max-concurrent-streams"))
                .withKeepAlive(
                        flags.nanos("grpc-keepalive-min-time"),
                        flags.nanos("grpc-keepalive-interval"),
                        flags.nanos("grpc-keepalive-timeout"));
    }

    private List<String> endpoints() throws StartError {
        try {
            List<ClientRecord> named = NamedMembers.of(flags);
            if (!named.isEmpty()) return named.stream().map(ClientRecord::url).toList();
        } catch (LookupFailure unknown) {
            throw new StartError(unknown.getMessage(), unknown);
        }
        List<String> given = flags.strings("endpoints").stream()
                .filter(each -> !each.isEmpty())
                .toList();
        if (given.isEmpty()) throw new StartError("etcdclient: no available endpoints");
        return given;
    }

    /** The TLS files for connections to members. */
    private ClientFiles memberFiles() throws IOException, GeneralSecurityException, StartError {
        String certificate = flags.string("cert");
        String key = flags.string("key");
        if (certificate.isEmpty() != key.isEmpty()) {
            throw new StartError(
                    "KeyFile and CertFile must both be present[key: " + key + ", cert: " + certificate + "]");
        }
        if (!certificate.isEmpty()) refuseNamed(ClientFiles.certificates(certificate), certificate);
        return new ClientFiles(certificate, key, flags.string("cacert"), flags.bool("insecure-skip-tls-verify"));
    }

    /** If the certificate had a common name, the cluster would authenticate every client of the proxy as that user. */
    private static void refuseNamed(List<X509Certificate> chain, String file) throws GeneralSecurityException {
        String name = chain.isEmpty() ? "" : HostNames.commonName(chain.getFirst());
        if (!name.isEmpty()) throw new CertificateException("cert has non empty Common Name (" + name + "): " + file);
    }

    /** Connects to this proxy as a client would. Its certificate does not need to be verified. */
    private Upstream self(boolean secure) throws IOException, GeneralSecurityException {
        String advertised = flags.string("advertise-client-url");
        boolean files = !flags.string("cert-file").isEmpty()
                && !flags.string("key-file").isEmpty();
        ClientFiles own = new ClientFiles(
                files ? flags.string("cert-file") : "", files ? flags.string("key-file") : "", "", true);
        return upstream(
                List.of(advertised.isEmpty() ? flags.string("listen-addr") : advertised),
                secure ? own.context() : null,
                false);
    }

    private Upstream upstream(List<String> endpoints, @Nullable SSLContext context, boolean namesChecked) {
        ChannelSettings settings = new ChannelSettings(
                endpoints.stream().map(Endpoint::of).toList(),
                context,
                namesChecked,
                "",
                "binnacle-proxy/" + Release.running().version(),
                Math.clamp(flags.number("max-recv-bytes"), 1, Integer.MAX_VALUE),
                ChannelSettings.keepaliveMillis(flags.nanos("dial-keepalive-time")),
                Math.clamp(flags.nanos("dial-keepalive-timeout") / 1_000_000, 1, Integer.MAX_VALUE),
                flags.bool("permit-without-stream"),
                Threads.virtual("upstream", LOG::error).factory());
        return new Upstream(settings, Math.clamp(flags.number("max-send-bytes"), 1, Integer.MAX_VALUE));
    }

    private ProxySettings settings() throws IOException {
        return new ProxySettings(
                flags.string("namespace"),
                hostName(),
                flags.string("advertise-client-url"),
                flags.string("resolver-prefix"),
                flags.number("resolver-ttl"),
                flags.nanos("endpoints-auto-sync-interval"),
                flags.bool("experimental-serializable-ordering"),
                flags.string("experimental-leasing-prefix"));
    }

    private static String hostName() throws IOException {
        Path kernel = Path.of("/proc/sys/kernel/hostname");
        return Files.exists(kernel)
                ? Files.readString(kernel).strip()
                : java.net.InetAddress.getLocalHost().getHostName();
    }

    /** Gives in-flight calls a short grace period to finish. */
    @Override
    public void close() {
        if (!listeners.isEmpty()) {
            listeners
                    .getFirst()
                    .shutdownGracefully(DRAIN_NANOS_MAX)
                    .completeOnTimeout(null, 2 * DRAIN_NANOS_MAX, TimeUnit.NANOSECONDS)
                    .join();
        }
        listeners.forEach(RpcServer::close);
        endings.reversed().forEach(Runnable::run);
        certificates.close();
        loops.close();
    }
}
