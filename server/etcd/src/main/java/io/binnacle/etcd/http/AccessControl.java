package io.binnacle.etcd.http;

import io.binnacle.base.Bytes;
import io.binnacle.etcd.config.HttpFlags;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import io.binnacle.tls.HostNames;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides which HTTP requests a client port accepts and which other origins may read the responses. Safe to use from
 * any loop.
 */
public final class AccessControl {

    private static final Logger LOG = LoggerFactory.getLogger(AccessControl.class);
    private static final String ANY = "*";

    private final Set<String> origins;
    private final Set<String> hosts;
    private final BooleanSupplier rejectsCommonName;

    /**
     * {@code rejectsCommonName}: whether a client whose certificate has a common name would wrongly expect the gateway
     * to authenticate it by that name.
     */
    public AccessControl(HttpFlags flags, BooleanSupplier rejectsCommonName) {
        this.origins = Set.copyOf(flags.cors());
        this.hosts = Set.copyOf(flags.hostWhitelist());
        this.rejectsCommonName = rejectsCommonName;
    }

    /** Whether the request for this decoded path should be handled. If not, this method sends the response. */
    boolean admits(HttpExchange exchange, String path) {
        if (!exchange.secure() && !isListed(hostOf(exchange))) {
            String host = hostOf(exchange);
            LOG.atWarn().addKeyValue("host", host).log("rejecting HTTP request to prevent DNS rebinding attacks");
            PlainAnswers.text(exchange, 421, unrecognized(host));
            return false;
        }
        if (exchange.secure()
                && path.startsWith(JsonApi.PREFIX)
                && hasNamedCertificate(exchange)
                && rejectsCommonName.getAsBoolean()) {
            PlainAnswers.text(
                    exchange,
                    400,
                    "CommonName of client sending a request against gateway will be ignored and not used as"
                            + " expected\n");
            return false;
        }
        allowOrigin(exchange);
        if (!exchange.method().equals("OPTIONS")) return true;
        exchange.respond(200, Metadata.EMPTY, Bytes.EMPTY); // CORS preflight
        return false;
    }

    private boolean isListed(String host) {
        return hosts.isEmpty() || hosts.contains(ANY) || hosts.contains(host);
    }

    private static boolean hasNamedCertificate(HttpExchange exchange) {
        return !exchange.peerCertificates().isEmpty()
                && !HostNames.commonName(exchange.peerCertificates().getFirst()).isEmpty();
    }

    private void allowOrigin(HttpExchange exchange) {
        String origin = exchange.headers().get("origin");
        String allowed = origins.contains(ANY) ? ANY : origin != null && origins.contains(origin) ? origin : null;
        if (allowed == null) return;
        exchange.addToAnswer(Metadata.of(
                "Access-Control-Allow-Headers",
                "accept, content-type, authorization",
                "Access-Control-Allow-Methods",
                "POST, GET, OPTIONS, PUT, DELETE",
                "Access-Control-Allow-Origin",
                allowed));
    }

    /** The requested host, without its port. */
    private static String hostOf(HttpExchange exchange) {
        String target = exchange.target();
        int scheme = target.startsWith("/") ? -1 : target.indexOf("://");
        String host = exchange.headers().get("host");
        if (scheme >= 0) {
            int end = target.indexOf('/', scheme + 3);
            host = target.substring(scheme + 3, end < 0 ? target.length() : end);
        }
        return host == null ? "" : withoutPort(host);
    }

    private static String withoutPort(String host) {
        int colon = host.lastIndexOf(':');
        if (host.startsWith("[")) return host.indexOf("]:") == colon - 1 ? host.substring(1, colon - 1) : host;
        return colon >= 0 && colon == host.indexOf(':') ? host.substring(0, colon) : host;
    }

    private static String unrecognized(String host) {
        return """

            etcd received your request, but the Host header was unrecognized.

            To fix this, choose one of the following options:
            - Enable TLS, then any HTTPS request will be allowed.
            - Add the hostname you want to use to the whitelist in settings.
              - e.g. etcd --host-whitelist "%s"

            This requirement has been added to help prevent "DNS Rebinding" attacks (CVE-2018-5702).

            """.formatted(host.replace("\\", "\\\\").replace("\"", "\\\""));
    }
}
