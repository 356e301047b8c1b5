package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantResponse;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.base.Bytes;

/**
 * A lease that the proxy itself has in the cluster. Any thread; blocks.
 *
 * @param id never 0
 * @param revision of the cluster when it was granted, or earlier
 */
record ClusterLease(Upstream upstream, long id, long revision) {

    private static final long ASK_SECONDS_MAX = 5;
    private static final long REVOKE_SECONDS_MAX = 1; // who ends does not wait for a cluster that is away
    private static final String SERVICE = "/etcdserverpb.Lease/";

    /** Asks for one with this time to live. */
    static ClusterLease grant(Upstream upstream, long ttlSeconds) throws Refused, InterruptedException {
        LeaseGrantRequest request =
                LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        Bytes reply = upstream.ask(
                SERVICE + "LeaseGrant", false, Bytes.of(request.toByteArray()), Caller.self(ASK_SECONDS_MAX));
        try {
            LeaseGrantResponse granted = LeaseGrantResponse.parseFrom(reply.asByteBuffer());
            return new ClusterLease(
                    upstream, granted.getID(), granted.getHeader().getRevision());
        } catch (InvalidProtocolBufferException malformed) {
            throw Refused.malformed(malformed);
        }
    }

    /** Lets it live for its whole time again; how many seconds that is, none if it is over. */
    long renew() throws Refused, InterruptedException {
        Onward call = upstream.open(SERVICE + "LeaseKeepAlive", Caller.self(ASK_SECONDS_MAX));
        try {
            call.send(
                    Bytes.of(
                            LeaseKeepAliveRequest.newBuilder().setID(id).build().toByteArray()),
                    false);
            Bytes reply = call.take();
            if (reply == null) throw new Refused(call.end().ok() ? Refused.UNANSWERED : call.end());
            return LeaseKeepAliveResponse.parseFrom(reply.asByteBuffer()).getTTL();
        } catch (InvalidProtocolBufferException malformed) {
            throw Refused.malformed(malformed);
        } finally {
            call.cancel();
        }
    }

    /** Ends it, and with it the keys that it is attached to. */
    void revoke() throws Refused, InterruptedException {
        LeaseRevokeRequest request = LeaseRevokeRequest.newBuilder().setID(id).build();
        var _ = upstream.ask(
                SERVICE + "LeaseRevoke", false, Bytes.of(request.toByteArray()), Caller.self(REVOKE_SECONDS_MAX));
    }
}
