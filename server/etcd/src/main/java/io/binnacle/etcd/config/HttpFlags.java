package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.Flags;
import io.binnacle.etcd.log.LogSettings;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Settings for the non-gRPC HTTP endpoints on client ports and for access to them.
 *
 * @param cors allowed origins; {@code *} for any
 * @param hostWhitelist host names allowed in plaintext requests; {@code *} or an empty list for any
 * @param grpcGateway whether the JSON gateway is served
 * @param pprof whether profiles are served; also enabled by the debug log level
 * @param listenUrls URLs that serve HTTP separately from gRPC; empty to share the gRPC URLs
 * @param extensiveMetrics whether the metrics include a latency histogram for each gRPC method
 */
public record HttpFlags(
        List<String> cors,
        List<String> hostWhitelist,
        boolean grpcGateway,
        boolean pprof,
        List<String> listenUrls,
        boolean extensiveMetrics) {

    private static final Logger LOG = LoggerFactory.getLogger(HttpFlags.class);
    private static final List<String> ANY = List.of("*");

    static HttpFlags of(Flags flags, LogSettings log) {
        return new HttpFlags(
                flags.list("cors", ANY),
                flags.list("host-whitelist", ANY),
                flags.bool("enable-grpc-gateway", true),
                flags.bool("enable-pprof", false) || log.level().equals("debug"),
                flags.list("listen-client-http-urls", List.of()),
                flags.text("metrics", "basic").equals("extensive"));
    }

    void warnOfOnePort() {
        if (listenUrls.isEmpty()) {
            LOG.warn("Running http and grpc server on single port. This is not recommended for production.");
        }
    }
}
