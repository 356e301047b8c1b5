package io.binnacle.etcd.config;

import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.ConfigFile;
import io.binnacle.etcd.flags.Flags;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Discovery settings: the members of a new cluster find each other through another etcd or through DNS.
 *
 * @param token the new cluster's name at the discovery service; empty for none
 * @param endpoints discovery service endpoints; empty for none
 * @param serverName name required in the service's certificate; empty to use the endpoint's name
 * @param user empty for none
 * @param srv domain whose SRV records list the members; empty for none
 * @param srvName suffix of the SRV service name
 */
public record DiscoveryFlags(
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
    public boolean byService() {
        return !endpoints.isEmpty();
    }

    /** Whether members find each other through SRV records. */
    public boolean byRecords() {
        return !srv.isEmpty();
    }

    /** Applies etcd's validation. Runs after the check for conflicting bootstrap flags. */
    void check() throws ConfigError {
        if (token.isEmpty() == byService()) {
            throw new ConfigError("both --discovery-token and --discovery-endpoints must be set");
        }
        for (String endpoint : endpoints) {
            if (endpoint.isBlank()) throw new ConfigError("--discovery-endpoints must not contain empty endpoints");
        }
    }
}
