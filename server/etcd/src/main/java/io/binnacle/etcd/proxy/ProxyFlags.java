package io.binnacle.etcd.proxy;

import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import java.util.List;
import java.util.stream.Stream;

/** The flags of {@code etcd grpc-proxy start}, with etcd's defaults and help texts. */
final class ProxyFlags {

    private static final List<Flag> LISTENING = List.of(
            text("listen-addr", "127.0.0.1:23790", "listen address"),
            text("metrics-addr", "", "listen for endpoint /metrics requests on an additional interface"),
            Flag.of(
                    FlagType.UINT32,
                    "max-concurrent-streams",
                    "4294967295",
                    "Maximum concurrent streams that each client can open at a time."),
            Flag.of(
                    FlagType.DURATION,
                    "grpc-keepalive-min-time",
                    "5s",
                    "Minimum interval duration that a client should wait before pinging proxy."),
            Flag.of(
                    FlagType.DURATION,
                    "grpc-keepalive-interval",
                    "2h0m0s",
                    "Frequency duration of server-to-client ping to check if a connection is alive (0 to disable)."),
            Flag.of(
                    FlagType.DURATION,
                    "grpc-keepalive-timeout",
                    "20s",
                    "Additional duration of wait before closing a non-responsive connection (0 to disable)."));

    private static final List<Flag> LISTENER_TLS = List.of(
            text("data-dir", "default.proxy", "Data directory for persistent data"),
            text("cert-file", "", "identify secure connections to the proxy using this TLS certificate file"),
            text("key-file", "", "identify secure connections to the proxy using this TLS key file"),
            text("trusted-ca-file", "", "verify certificates of TLS-enabled secure proxy using this CA bundle"),
            Flag.of(
                    FlagType.STRINGS,
                    "listen-cipher-suites",
                    "",
                    "Comma-separated list of supported TLS cipher suites between client/proxy (empty will be"
                            + " auto-populated by Go)."),
            Flag.bool("auto-tls", "proxy TLS using generated certificates"),
            text("client-crl-file", "", "proxy client certificate revocation list file."),
            Flag.of(
                    FlagType.UINT,
                    "self-signed-cert-validity",
                    "1",
                    "The validity period of the proxy certificates, unit is year"),
            text(
                    "tls-min-version",
                    "TLS1.2",
                    "Minimum TLS version supported by grpc proxy. Possible values: TLS1.2, TLS1.3."),
            text(
                    "tls-max-version",
                    "",
                    "Maximum TLS version supported by grpc proxy. Possible values: TLS1.2, TLS1.3 (empty defers to"
                            + " Go)."));

    private static final List<Flag> UPSTREAM = List.of(
            text("discovery-srv", "", "domain name to query for SRV records describing cluster endpoints"),
            text("discovery-srv-name", "", "service name to query when using DNS discovery"),
            Flag.bool("insecure-discovery", "accept insecure SRV records"),
            Flag.of(FlagType.STRINGS, "endpoints", "127.0.0.1:2379", "comma separated etcd cluster endpoints"),
            Flag.of(
                    FlagType.DURATION,
                    "endpoints-auto-sync-interval",
                    "0",
                    "etcd endpoints auto sync interval (disabled by default)"),
            Flag.of(
                    FlagType.INT,
                    "max-send-bytes",
                    "1572864",
                    "message send limits in bytes (default value is 1.5 MiB)"),
            Flag.of(
                    FlagType.INT,
                    "max-recv-bytes",
                    "2147483647",
                    "message receive limits in bytes (default value is math.MaxInt32)"),
            Flag.of(
                    FlagType.DURATION,
                    "dial-keepalive-time",
                    "0",
                    "keepalive time for client(grpc-proxy) connections (default 0, disable)."),
            Flag.of(
                    FlagType.DURATION,
                    "dial-keepalive-timeout",
                    "20s",
                    "keepalive timeout for client(grpc-proxy) connections (default 20s)."),
            Flag.bool(
                    "permit-without-stream",
                    "Enable client(grpc-proxy) to send keepalive pings even with no active RPCs."),
            text("cert", "", "identify secure connections with etcd servers using this TLS certificate file"),
            text("key", "", "identify secure connections with etcd servers using this TLS key file"),
            text("cacert", "", "verify certificates of TLS-enabled secure etcd servers using this CA bundle"),
            Flag.bool(
                    "insecure-skip-tls-verify",
                    "skip authentication of etcd server TLS certificates (CAUTION: this option should be "
                            + "enabled only for testing purposes)"));

    private static final List<Flag> FEATURES = List.of(
            text(
                    "advertise-client-url",
                    "127.0.0.1:23790",
                    "advertise address to register (must be reachable by client)"),
            text(
                    "resolver-prefix",
                    "",
                    "prefix to use for registering proxy (must be shared with other grpc-proxy members)"),
            Flag.of(FlagType.INT, "resolver-ttl", "0", "specify TTL, in seconds, when registering proxy endpoints"),
            text("namespace", "", "string to prefix to all keys for namespacing requests"),
            Flag.bool(
                    "enable-pprof",
                    "Enable runtime profiling data via HTTP server. Address is at client URL + \"/debug/pprof/\""),
            Flag.bool(
                    "experimental-serializable-ordering",
                    "Ensure serializable reads have monotonically increasing store revisions across endpoints."),
            text("experimental-leasing-prefix", "", "leasing metadata prefix for disconnected linearized reads."),
            Flag.bool("experimental-enable-grpc-logging", "logging all grpc requests and responses"),
            Flag.bool("debug", "Enable debug-level logging for grpc-proxy."));

    private ProxyFlags() {}

    static Flag[] all() {
        return Stream.of(LISTENING, LISTENER_TLS, UPSTREAM, FEATURES)
                .flatMap(List::stream)
                .toArray(Flag[]::new);
    }

    private static Flag text(String name, String initial, String usage) {
        return Flag.of(FlagType.STRING, name, initial, usage);
    }
}
