package io.binnacle.member.serving.service;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveResponse;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.cluster.LeaderLeases;
import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Permissions;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One keep-alive stream, with one response per request, in order. It reads on while earlier renewals are under way, so
 * that they reach the leader together, and one that waits there keeps no other lease from being renewed. It does not
 * read while its client does not. Confined to the call's event loop.
 */
final class KeepAliveCall implements CallReceiver {

    static final int STREAM_RENEWALS_MAX = 1024;
    /** Beyond this many in the whole member, each stream has one at a time. */
    static final int MEMBER_RENEWALS_MAX = 8 * STREAM_RENEWALS_MAX;

    private static final StrictWalk WALK = StrictWalk.of(LeaseKeepAliveRequest.class);

    /** A request that has not been responded to. It is settled once it has a response or a failure. */
    private static final class Renewal {
        final long id;

        @Nullable
        Bytes response;

        @Nullable
        Status failure;

        Renewal(long id) {
            this.id = id;
        }
    }

    private final Services services;
    private final LeaderLeases leases;
    private final AtomicInteger ofMember;
    private final Call call;
    /** In the order of the requests. They leave when they are settled, also after the call has ended. */
    private final ArrayDeque<Renewal> underWay = new ArrayDeque<>(1);
    /** Whether a message has been requested whose renewal has not begun. */
    private boolean asked;
    /** The status that follows the last response; null while further requests are read. */
    private @Nullable Status last;

    /** {@code ofMember} counts the renewals under way on all streams. */
    KeepAliveCall(Services services, LeaderLeases leases, AtomicInteger ofMember, Call call) {
        this.services = services;
        this.leases = leases;
        this.ofMember = ofMember;
        this.call = call;
        if (!services.admits(call)) return;
        LeaderGuard.watch(services, call, () -> {});
        proceed();
    }

    @Override
    public void message(Bytes message) {
        if (last != null) return; // requested before an earlier renewal failed
        if (WALK.judge(message) instanceof StrictWalk.Malformed(String reason)) {
            unreadable(reason);
            return;
        }
        try {
            begin(new Renewal(
                    LeaseKeepAliveRequest.parseFrom(message.asByteBuffer()).getID()));
        } catch (InvalidProtocolBufferException malformed) {
            unreadable(malformed.getMessage());
        }
    }

    private void unreadable(@Nullable String reason) {
        services.member().counts().keepAliveReceiveFailures.increment();
        endWith(RefusalStatus.unreadableOnStream(reason));
    }

    private void begin(Renewal renewal) {
        ofMember.incrementAndGet();
        underWay.add(renewal);
        if (underWay.size() == 1) traceFirst();
        if (services.identities().isKnown(call)) {
            renew(renewal);
        } else {
            services.identities().await(call, () -> renew(renewal));
        }
    }

    /** The spans of a stream follow one another, as in etcd: each lasts while its response is the next. */
    private void traceFirst() {
        Renewal first = underWay.peek();
        if (first == null) return;
        call.trace()
                .begins(
                        "LEASE_RENEW",
                        Services.encode(LeaseKeepAliveRequest.newBuilder().setID(first.id)));
    }

    private void renew(Renewal renewal) {
        ResponseHeader header = services.header(0); // captured before the renewal, as etcd does
        Refusal denied = call.ended() ? Refusal.TIMEOUT : denial(renewal.id);
        if (denied != null) {
            fail(renewal, denied);
            return;
        }
        leases.renew(call.loop(), renewal.id, reply -> {
            switch (reply) {
                case Reply.Got(Long ttl) -> answer(renewal, header, ttl);
                case Reply.Refused(Refusal why) when why == Refusal.LEASE_NOT_FOUND -> answer(renewal, header, 0);
                case Reply.Refused(Refusal why) -> fail(renewal, why);
                case Reply.Unreachable(String unused) -> fail(renewal, Refusal.TIMEOUT);
            }
        });
        asked = false;
        proceed();
    }

    private @Nullable Refusal denial(long id) {
        Identity who = services.identities().of(call);
        if (who == null) return Refusal.INVALID_AUTH_TOKEN;
        var auth = services.member().published().auth();
        Permissions permissions =
                new Permissions(auth, services.member().published().leases());
        Refusal denied = permissions.anyUser(who);
        return denied != null ? denied : permissions.leaseKeys(who, id);
    }

    private void answer(Renewal renewal, ResponseHeader header, long ttl) {
        Bytes body = Services.encode(
                LeaseKeepAliveResponse.newBuilder().setID(renewal.id).setTTL(ttl));
        renewal.response = Services.headed(header, body);
        proceed();
    }

    private void fail(Renewal renewal, Refusal why) {
        Status failure = RefusalStatus.of(why);
        renewal.failure = failure;
        endWith(failure);
    }

    private void endWith(Status status) {
        if (last == null) last = status;
        proceed();
    }

    /** Sends the responses whose turn it is, and then ends the call or asks for the next request. */
    private void proceed() {
        for (Renewal first = underWay.peek(); first != null; first = underWay.peek()) {
            if (first.response == null && first.failure == null) break;
            underWay.remove();
            ofMember.decrementAndGet();
            if (!call.ended()) respond(first);
        }
        if (call.ended()) return;
        if (last != null) {
            if (underWay.isEmpty()) call.finish(last);
        } else if (!asked && call.writable() && hasRoom()) {
            asked = true;
            call.request(1);
        }
    }

    private void respond(Renewal renewal) {
        if (renewal.response == null) {
            call.finish(Check.present(renewal.failure));
            return;
        }
        call.trace().ends();
        traceFirst();
        call.send(renewal.response);
    }

    private boolean hasRoom() {
        return underWay.isEmpty() || (underWay.size() < STREAM_RENEWALS_MAX && ofMember.get() < MEMBER_RENEWALS_MAX);
    }

    @Override
    public void writable() {
        proceed();
    }

    @Override
    public void halfClose() {
        endWith(Status.OK);
    }

    @Override
    public void cancelled(Status why) {
        // the renewals under way end by themselves
    }
}
