package io.binnacle.etcd;

import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * How the members of a new cluster find each other: through another etcd, or through the domain name system.
 *
 * @param token name of the new cluster at the discovery service; empty for none
 * @param endpoints of the discovery service; empty for none
 * @param serverName that its certificate must hold; empty for the endpoint's
 * @param user empty for none
 * @param srv domain whose SRV records list the members; empty for none
 * @param srvName suffix of the service's name there
 */
record DiscoveryFlags(
        String token,
        List<String> endpoints,
        long dialNanos,
        long requestNanos,
        long keepaliveNanos,
        long keepaliveTimeoutNanos,
        boolean insecureTransport,
        boolean insecureSkipVerify,
        String certificate,
        String key,
        String authorities,
        String serverName,
        String user,
        String password,
        String srv,
        String srvName) {

    static DiscoveryFlags of(Flags flags) {
        return new DiscoveryFlags(
                flags.text("discovery-token", ""),
                flags.list("discovery-endpoints", List.of()),
                flags.number("discovery-dial-timeout", TimeUnit.SECONDS.toNanos(2)),
                flags.number("discovery-request-timeout", TimeUnit.SECONDS.toNanos(5)),
                flags.number("discovery-keepalive-time", TimeUnit.SECONDS.toNanos(2)),
                flags.number("discovery-keepalive-timeout", TimeUnit.SECONDS.toNanos(6)),
                flags.bool("discovery-insecure-transport", true),
                flags.bool("discovery-insecure-skip-tls-verify", false),
                flags.text("discovery-cert", ""),
                flags.text("discovery-key", ""),
                flags.text("discovery-cacert", ""),
                flags.text(ConfigFile.DISCOVERY_SERVER_NAME, ""),
                flags.text("discovery-user", ""),
                flags.text("discovery-password", ""),
                flags.text("discovery-srv", ""),
                flags.text("discovery-srv-name", ""));
    }

    /** Whether members find each other through another etcd. */
    boolean byService() {
        return !endpoints.isEmpty();
    }

    /** Whether members find each other through SRV records. */
    boolean byRecords() {
        return !srv.isEmpty();
    }

    /** What etcd checks of it, after the flags of the bootstrap do not exclude each other. */
    void check() throws ConfigError {
        if (token.isEmpty() == byService()) {
            throw new ConfigError("both --discovery-token and --discovery-endpoints must be set");
        }
        for (String endpoint : endpoints) {
            if (endpoint.isBlank()) throw new ConfigError("--discovery-endpoints must not contain empty endpoints");
        }
    }
}
