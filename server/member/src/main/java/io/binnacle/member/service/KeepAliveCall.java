package io.binnacle.member.service;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Permissions;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.LeaderLeases;
import io.binnacle.member.cluster.Reply;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * One keep-alive stream, with one response per request, in order. The next request is read only after the previous
 * response is sent, which applies backpressure to a client that is not reading.
 */
final class KeepAliveCall implements CallReceiver {

    private static final StrictWalk WALK = StrictWalk.of(LeaseKeepAliveRequest.class);

    private final Services services;
    private final LeaderLeases leases;
    private final Call call;
    /** Whether a message has been requested and not yet responded to. */
    private boolean asked;

    private boolean answering;
    private boolean halfClosed;

    KeepAliveCall(Services services, LeaderLeases leases, Call call) {
        this.services = services;
        this.leases = leases;
        this.call = call;
        if (!services.admits(call)) return;
        LeaderGuard.watch(services, call, () -> {});
        ask();
    }

    @Override
    public void message(Bytes message) {
        answering = true;
        if (WALK.judge(message) instanceof StrictWalk.Malformed(String reason)) {
            unreadable(reason);
            return;
        }
        try {
            long id = LeaseKeepAliveRequest.parseFrom(message.asByteBuffer()).getID();
            call.trace().begins("LEASE_RENEW", message);
            services.identities().whenKnown(call, () -> renew(id));
        } catch (InvalidProtocolBufferException malformed) {
            unreadable(malformed.getMessage());
        }
    }

    private void unreadable(@Nullable String reason) {
        services.member().counts().keepAliveReceiveFailures.increment();
        call.finish(RefusalStatus.unreadableOnStream(reason));
    }

    private void renew(long id) {
        ResponseHeader header = services.header(0); // captured before the renewal, as etcd does
        Identity who = services.identify(call);
        if (who == null) return;
        var auth = services.member().published().auth();
        Permissions permissions =
                new Permissions(auth, services.member().published().leases());
        Refusal denied = permissions.anyUser(who);
        if (denied == null) denied = permissions.leaseKeys(who, id);
        if (denied != null) {
            Services.refuse(call, denied);
            return;
        }
        leases.renew(call.loop(), id, reply -> {
            switch (reply) {
                case Reply.Got(Long ttl) -> answer(header, id, ttl);
                case Reply.Refused(Refusal why) when why == Refusal.LEASE_NOT_FOUND -> answer(header, id, 0);
                case Reply.Refused(Refusal why) -> Services.refuse(call, why);
                case Reply.Unreachable(String unused) -> Services.refuse(call, Refusal.TIMEOUT);
            }
        });
    }

    private void answer(ResponseHeader header, long id, long ttl) {
        if (call.ended()) return;
        Bytes body =
                Services.encode(LeaseKeepAliveResponse.newBuilder().setID(id).setTTL(ttl));
        call.trace().ends();
        call.send(Services.headed(header, body));
        asked = false;
        answering = false;
        if (halfClosed) {
            call.finish(Status.OK);
        } else {
            ask();
        }
    }

    private void ask() {
        if (asked || halfClosed || !call.writable()) return;
        asked = true;
        call.request(1);
    }

    @Override
    public void writable() {
        if (!call.ended()) ask();
    }

    @Override
    public void halfClose() {
        halfClosed = true;
        if (!answering) call.finish(Status.OK);
    }

    @Override
    public void cancelled(Status why) {
        // nothing to release
    }
}
