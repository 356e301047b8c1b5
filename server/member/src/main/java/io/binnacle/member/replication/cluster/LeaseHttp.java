package io.binnacle.member.replication.cluster;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.leasepb.LeaseInternalRequest;
import io.binnacle.api.leasepb.LeaseInternalResponse;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.OtherMembers.LeaseTimes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.HttpExchange;
import java.util.List;
import java.util.function.Consumer;

/**
 * Serves the lease requests that followers forward to the leader: etcd's {@code /leases} and {@code /leases/internal},
 * and our {@link RenewalBatch}.
 */
record LeaseHttp(LocalMember member) {

    private static final int BODY_BYTES_MAX = 64 * 1024;
    private static final String NOT_PRIMARY = "not a primary lessor";
    private static final String NOT_FOUND = "lease not found";

    void renew(HttpExchange exchange) {
        this.<LeaseKeepAliveRequest>read(
                exchange, LeaseKeepAliveRequest.parser(), request -> renewWhenKnown(exchange, request.getID()));
    }

    void renewAll(HttpExchange exchange) {
        exchange.readAll(
                RenewalBatch.LEASES_MAX * Long.BYTES,
                body -> {
                    long[] ids = RenewalBatch.idsOf(body);
                    if (ids == null) {
                        PeerHttp.error(exchange, 400, "the body is no list of leases");
                    } else {
                        caughtUp(exchange, new RenewalBatch(member, exchange, ids)::serve);
                    }
                },
                () -> PeerHttp.error(exchange, 413, "request body too large"));
    }

    /**
     * etcd forwards a stream's renewals one at a time, so a round trip to a quorum for each would let leases expire.
     */
    private void renewWhenKnown(HttpExchange exchange, long id) {
        if (member.raft().leadsSurely() && LeaderLeases.isKnown(member, id)) {
            renewed(exchange, id, LeaderLeases.renewNow(member, id));
        } else {
            LeaderLeases.whenKnown(member, exchange.loop(), id, () -> renew(exchange, id), () -> notPrimary(exchange));
        }
    }

    private void renew(HttpExchange exchange, long id) {
        if (exchange.ended()) return;
        LeaderLeases.renewHere(
                member,
                exchange.loop(),
                Forwarder.in(exchange.headers()),
                List.of(id),
                results -> renewed(exchange, id, results.getFirst()));
    }

    private void renewed(HttpExchange exchange, long id, Leases.Renewal renewal) {
        if (exchange.ended()) return;
        switch (renewal) {
            case Leases.Renewal.Renewed(long ttl) ->
                respond(exchange, LeaseKeepAliveResponse.newBuilder().setID(id).setTTL(ttl));
            case Leases.Renewal.Unknown() -> PeerHttp.error(exchange, 404, NOT_FOUND);
            case Leases.Renewal.Checkpointed() ->
                LeaderLeases.forgetCheckpoint(
                        member, exchange.loop(), id, () -> renew(exchange, id), unused -> notPrimary(exchange));

            case Leases.Renewal.Expired(Lease lease) -> whenRevoked(exchange, lease);
            case Leases.Renewal.NotPrimary() -> notPrimary(exchange);
        }
    }

    /** An expired lease counts as gone only once it is revoked. If that takes too long, the caller must retry. */
    private void whenRevoked(HttpExchange exchange, Lease lease) {
        LoopWait.untilRevoked(
                lease,
                exchange.loop(),
                member.setup().timing().requestTimeoutNanos(),
                () -> renew(exchange, lease.id()), // revoked, or the leader changed
                () -> notPrimary(exchange));
    }

    void times(HttpExchange exchange) {
        this.<LeaseInternalRequest>read(exchange, LeaseInternalRequest.parser(), request -> {
            if (!request.hasLeaseTimeToLiveRequest()) {
                PeerHttp.error(exchange, 400, "error unmarshalling request"); // etcd drops the connection here
                return;
            }
            Runnable report = () -> times(exchange, request.getLeaseTimeToLiveRequest());
            if (Forwarder.in(exchange.headers()).confirms(member, member.raft().leadership())) {
                report.run();
            } else {
                LeaderLeases.whenConfirmed(member, exchange.loop(), report, () -> notPrimary(exchange));
            }
        });
    }

    private void times(HttpExchange exchange, LeaseTimeToLiveRequest request) {
        if (exchange.ended()) return;
        switch (LeaderLeases.timesHere(member, request.getID(), request.getKeys())) {
            case Reply.Got(LeaseTimes times) -> {
                LeaseTimeToLiveResponse.Builder response = LeaseTimeToLiveResponse.newBuilder()
                        .setHeader(ResponseHeader.getDefaultInstance())
                        .setID(request.getID())
                        .setTTL(times.ttlSeconds())
                        .setGrantedTTL(times.grantedSeconds());
                for (Bytes key : times.keys()) response.addKeys(ByteString.copyFrom(key.asByteBuffer()));
                respond(exchange, LeaseInternalResponse.newBuilder().setLeaseTimeToLiveResponse(response));
            }
            case Reply.Refused(Refusal why)
            when why == Refusal.LEASE_NOT_FOUND -> PeerHttp.error(exchange, 404, NOT_FOUND);
            case Reply<LeaseTimes> unused -> PeerHttp.error(exchange, 500, NOT_PRIMARY);
        }
    }

    /** Reads the message and waits until this member has applied every entry it knows to be committed. */
    private <T extends MessageLite> void read(HttpExchange exchange, Parser<T> parser, Consumer<T> then) {
        if (!exchange.method().equals("POST")) {
            PeerHttp.error(exchange, 405, "Method Not Allowed");
            return;
        }
        exchange.readAll(
                BODY_BYTES_MAX,
                body -> {
                    T request;
                    try {
                        request = parser.parseFrom(body.asByteBuffer());
                    } catch (InvalidProtocolBufferException invalid) {
                        PeerHttp.error(exchange, 400, "error unmarshalling request");
                        return;
                    }
                    caughtUp(exchange, () -> then.accept(request));
                },
                () -> PeerHttp.error(exchange, 413, "request body too large"));
    }

    private void caughtUp(HttpExchange exchange, Runnable then) {
        LoopWait.untilApplied(
                member.applying(),
                exchange.loop(),
                then,
                () -> PeerHttp.error(exchange, 408, "waiting for node to catch up its applied index has timed out"));
    }

    private static void respond(HttpExchange exchange, MessageLite.Builder message) {
        exchange.respond(200, OtherMembers.PROTOBUF, Bytes.of(message.build().toByteArray()));
    }

    /** Makes the caller retry. */
    private static void notPrimary(HttpExchange exchange) {
        if (!exchange.ended()) PeerHttp.error(exchange, 400, NOT_PRIMARY);
    }
}
