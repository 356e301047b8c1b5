package io.binnacle.etcd;

import io.binnacle.etcd.log.LogSettings;
import java.util.List;

/**
 * What the client side serves over HTTP besides gRPC, and to whom.
 *
 * @param cors origins whose pages may ask; {@code *} for any
 * @param hostWhitelist names that a plain-text request may be sent to; {@code *}, or an empty list, for any
 * @param grpcGateway whether the JSON gateway is served
 * @param pprof whether profiles are served; also where the log level is debug
 * @param listenUrls where HTTP is served apart from gRPC; empty for on the same URLs
 */
record HttpFlags(
        List<String> cors, List<String> hostWhitelist, boolean grpcGateway, boolean pprof, List<String> listenUrls) {

    private static final List<String> ANY = List.of("*");

    static HttpFlags of(Flags flags, LogSettings log) {
        return new HttpFlags(
                flags.list("cors", ANY),
                flags.list("host-whitelist", ANY),
                flags.bool("enable-grpc-gateway", true),
                flags.bool("enable-pprof", false) || log.level().equals("debug"),
                flags.list("listen-client-http-urls", List.of()));
    }
}
