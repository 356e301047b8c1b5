package io.binnacle.prove.node;

/** How a distribution of Kubernetes runs the etcd image that it is given. */
enum Distribution {
    TALOS("/usr/local/bin/etcd", 60, "/var/lib/etcd", "/system/secrets/etcd"),
    /** With its CIS profile, which takes the host's user "etcd". */
    RKE2("etcd", 998, "/var/lib/rancher/rke2/server/db/etcd", "/var/lib/rancher/rke2/server/tls/etcd");

    final String program;
    final int user;
    final String dataDir;
    final String certificates;

    Distribution(String program, int user, String dataDir, String certificates) {
        this.program = program;
        this.user = user;
        this.dataDir = dataDir;
        this.certificates = certificates;
    }

    /** A member's lasting settings, as lines of YAML. Talos passes each line as a flag. */
    String settings(String name, String address) {
        String shared = """
            name: %1$s
            data-dir: %3$s
            listen-peer-urls: https://%2$s:2380
            listen-client-urls: https://%2$s:2379
            advertise-client-urls: https://%2$s:2379
            """;
        String own = switch (this) {
            case TALOS -> """
                initial-advertise-peer-urls: https://%2$s:2380
                listen-client-http-urls: https://%2$s:2383
                auto-tls: false
                client-cert-auth: true
                cert-file: %4$s/server.crt
                key-file: %4$s/server.key
                trusted-ca-file: %4$s/ca.crt
                peer-auto-tls: false
                peer-client-cert-auth: true
                peer-cert-file: %4$s/peer.crt
                peer-key-file: %4$s/peer.key
                peer-trusted-ca-file: %4$s/ca.crt
                tls-min-version: TLS1.3
                feature-gates: InitialCorruptCheck=true
                feature-gates: CompactHashCheck=true
                watch-progress-notify-interval: 5s
                """;
            case RKE2 -> """
                listen-client-http-urls: https://%2$s:2382
                listen-metrics-urls: http://%2$s:2381
                client-transport-security:
                  client-cert-auth: true
                  cert-file: %4$s/server.crt
                  key-file: %4$s/server.key
                  trusted-ca-file: %4$s/ca.crt
                peer-transport-security:
                  client-cert-auth: true
                  cert-file: %4$s/peer.crt
                  key-file: %4$s/peer.key
                  trusted-ca-file: %4$s/ca.crt
                heartbeat-interval: 500
                election-timeout: 5000
                snapshot-count: 10000
                logger: zap
                log-outputs:
                - stderr
                experimental-initial-corrupt-check: true
                experimental-watch-progress-notify-interval: 5000000000
                """;
        };
        return (shared + own).formatted(name, address, dataDir, certificates);
    }
}
