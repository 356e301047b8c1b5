package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.base.Bytes;

/**
 * A lease held by the proxy itself. Thread-safe; methods block.
 *
 * @param id never 0
 * @param revision the cluster revision at or before the grant
 */
record ClusterLease(Upstream upstream, long id, long revision) {

    private static final long ASK_SECONDS_MAX = 5;
    private static final long REVOKE_SECONDS_MAX = 1; // short, so an unreachable cluster does not delay shutdown
    private static final String SERVICE = "/etcdserverpb.Lease/";

    static ClusterLease grant(Upstream upstream, long ttlSeconds) throws Refused, InterruptedException {
        Bytes request = Upstream.encoded(LeaseGrantRequest.newBuilder().setTTL(ttlSeconds));
        Bytes reply = upstream.ask(SERVICE + "LeaseGrant", false, request, CallContext.self(ASK_SECONDS_MAX));
        LeaseGrantResponse granted = Upstream.parsed(LeaseGrantResponse.parser(), reply);
        return new ClusterLease(upstream, granted.getID(), granted.getHeader().getRevision());
    }

    /** Renews the lease and returns its TTL in seconds, or 0 if it has expired. */
    long renew() throws Refused, InterruptedException {
        UpstreamCall call = upstream.open(SERVICE + "LeaseKeepAlive", CallContext.self(ASK_SECONDS_MAX));
        try {
            call.send(Upstream.encoded(LeaseKeepAliveRequest.newBuilder().setID(id)), false);
            Bytes reply = call.take();
            if (reply == null) throw new Refused(call.end().ok() ? Refused.UNANSWERED : call.end());
            return Upstream.parsed(LeaseKeepAliveResponse.parser(), reply).getTTL();
        } finally {
            call.cancel();
        }
    }

    /** Revokes the lease, deleting the attached keys. */
    void revoke() throws Refused, InterruptedException {
        Bytes request = Upstream.encoded(LeaseRevokeRequest.newBuilder().setID(id));
        var unused = upstream.ask(SERVICE + "LeaseRevoke", false, request, CallContext.self(REVOKE_SECONDS_MAX));
    }
}
