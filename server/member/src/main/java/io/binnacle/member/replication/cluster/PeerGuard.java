package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;

/**
 * Guards the peer routes that do what a client needs an administrator's rights for. They know no users, so where
 * clients must identify themselves, a peer must show a verified certificate. Thread-safe.
 */
public record PeerGuard(LocalMember member, boolean clientsNeedCertificates) {

    private static final String CLUSTER = "X-Etcd-Cluster-ID";

    /** The headers that a request to a guarded route must carry. */
    public static Metadata headers(long clusterId) {
        return Metadata.of(CLUSTER, Member.hex(clusterId));
    }

    /** Adds those headers to each request. */
    public static PeerCalls naming(long clusterId, PeerCalls calls) {
        Metadata cluster = headers(clusterId);
        return (urls, method, path, headers, body, timeoutNanos, then) ->
                calls.call(urls, method, path, headers.and(cluster), body, timeoutNanos, then);
    }

    /**
     * Refuses a request that names another cluster, whose member had this address before. Its answer would be taken for
     * that member's: a lease that is unknown here would count as expired. etcd names no cluster on these routes.
     */
    static HttpHandler unlessForeign(LocalMember member, HttpHandler route) {
        return exchange -> {
            String cluster = exchange.headers().get(CLUSTER);
            if (cluster == null || cluster.equals(Member.hex(member.clusterId()))) {
                route.handle(exchange);
            } else {
                PeerHttp.error(exchange, 412, "cluster ID mismatch");
            }
        };
    }

    /** Passes on the requests of this cluster's peers, and refuses all others with a line that says why. */
    public HttpHandler guard(String method, HttpHandler route) {
        return PeerHttp.allow(method, exchange -> {
            if (!Member.hex(member.clusterId()).equals(exchange.headers().get(CLUSTER))) {
                PeerHttp.error(exchange, 412, "cluster ID mismatch");
            } else if (!member.health().isReady()) { // it may not have applied the entry that enables authentication
                PeerHttp.error(exchange, 503, "the member is starting");
            } else if (needsCertificate() && exchange.peerCertificates().isEmpty()) {
                PeerHttp.error(
                        exchange,
                        403,
                        "clients must authenticate here, so peers must too: set --peer-client-cert-auth and"
                                + " --peer-trusted-ca-file on all members");
            } else {
                route.handle(exchange);
            }
        });
    }

    /** Whether clients must identify themselves, and so peers must too. */
    public boolean needsCertificate() {
        return clientsNeedCertificates || member.published().auth().enabled();
    }
}
