package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesRequest;
import io.binnacle.api.etcdserverpb.LeaseLeasesResponse;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseStatus;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.LeaderLeases;
import io.binnacle.member.replication.cluster.OtherMembers.LeaseTimes;
import io.binnacle.member.replication.cluster.Reply;
import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.member.state.commands.Permissions;
import io.binnacle.member.state.commands.Quota;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** etcd's Lease service, except for the keep-alive stream ({@link KeepAliveCall}). */
public final class LeaseService {

    private static final String NAME = "etcdserverpb.Lease";
    private static final StrictWalk LEASES = StrictWalk.of(LeaseLeasesRequest.class);
    private static final int LISTED_BYTES_MAX = 13;

    private final Services services;
    private final LeaderLeases leases;
    /** The renewals under way on all keep-alive streams. */
    private final AtomicInteger renewals = new AtomicInteger();

    /** Creates the service for a member; {@code leases} gives access to the leader's lease state. */
    public LeaseService(Services services, LeaderLeases leases) {
        this.services = services;
        this.leases = leases;
    }

    public List<RpcMethod> methods() {
        return List.of(
                services.method(NAME, "LeaseGrant", LeaseGrantRequest.getDefaultInstance(), this::grant),
                services.method(NAME, "LeaseRevoke", LeaseRevokeRequest.getDefaultInstance(), this::revoke),
                new RpcMethod(
                        NAME,
                        "LeaseKeepAlive",
                        CallKind.BIDI,
                        call -> new KeepAliveCall(services, leases, renewals, call)),
                services.method(NAME, "LeaseTimeToLive", LeaseTimeToLiveRequest.getDefaultInstance(), this::timeToLive),
                new RpcMethod(NAME, "LeaseLeases", CallKind.UNARY, call -> services.unary(call, LEASES, this::leases)));
    }

    private void grant(Call call, LeaseGrantRequest request) {
        if (!services.hasRoom(call, Quota.LEASE_BYTES)) return;
        Identity who = services.requireUser(call) ? services.identify(call) : null;
        if (who == null) return;
        LeaseGrantRequest.Builder complete = request.toBuilder();
        while (complete.getID() == 0) {
            complete.setID(services.member().proposals().nextId() & Long.MAX_VALUE);
        }
        if (!services.memory().admitsLease(call, request.getTTL())) return;
        services.propose(call, Kind.LEASE_GRANT, Services.encode(complete), who);
    }

    private void revoke(Call call, LeaseRevokeRequest request) {
        Identity who = services.requireUser(call) ? services.identify(call) : null;
        if (who == null) return;
        services.propose(call, Kind.LEASE_REVOKE, Bytes.of(request.toByteArray()), who);
    }

    private void timeToLive(Call call, LeaseTimeToLiveRequest request) {
        if (call.ended()) return;
        Identity who = services.requireUser(call) ? services.identify(call) : null;
        if (who == null) return;
        AuthView auth = services.member().published().auth();
        leases.times(call.loop(), request.getID(), request.getKeys(), reply -> answer(call, request, who, auth, reply));
    }

    /** Checks permissions against the keys the leader returned, since this member may not know about them yet. */
    private void answer(
            Call call, LeaseTimeToLiveRequest request, Identity who, AuthView asked, Reply<LeaseTimes> reply) {
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder().setID(request.getID());
        switch (reply) {
            case Reply.Got(LeaseTimes(long ttl, long granted, List<Bytes> keys)) -> {
                AuthView now = services.member().published().auth();
                if (request.getKeys() && now.enabled() && now.revision() != asked.revision()) {
                    Services.refuse(call, Refusal.AUTH_OLD_REVISION);
                    return;
                }
                Refusal hidden =
                        new Permissions(now, services.member().published().leases()).leaseKeysVisible(who, keys);
                if (Services.refused(call, hidden)) return;
                response.setTTL(ttl).setGrantedTTL(granted);
                for (Bytes key : keys) response.addKeys(ByteString.copyFrom(key.asByteBuffer()));
            }
            case Reply.Refused(Refusal why) when why == Refusal.LEASE_NOT_FOUND -> response.setTTL(-1);
            case Reply.Refused(Refusal why) -> {
                Services.refuse(call, why);
                return;
            }
            case Reply.Unreachable(String unused) -> {
                Services.refuse(call, Refusal.TIMEOUT);
                return;
            }
        }
        replyOrRepeat(call, Services.encode(response), () -> timeToLive(call, request));
    }

    /** A list that finds no memory is dropped, and made again later. */
    private void replyOrRepeat(Call call, Bytes body, Runnable again) {
        if (call.admits(body.length(), again)) services.reply(call, 0, body);
    }

    private void leases(Call call, Bytes message) {
        if (call.ended()) return;
        Identity who = services.requireUser(call) ? services.identify(call) : null;
        if (who == null) return;
        List<Listed> all = new ArrayList<>();
        Permissions permissions = new Permissions(
                services.member().published().auth(),
                services.member().published().leases());
        for (Lease lease : services.member().published().leases().all()) {
            all.add(new Listed(lease.id(), lease.expiryNanos()));
            if (Services.refused(call, permissions.leaseKeysVisible(who, lease.keys()))) return;
        }
        all.sort(Comparator.comparingLong(Listed::expiryNanos).thenComparingLong(Listed::id));
        ProtoWriter response = new ProtoWriter(all.size() * LISTED_BYTES_MAX);
        for (Listed lease : all) {
            int begun = response.begin(LeaseLeasesResponse.LEASES_FIELD_NUMBER);
            response.varintField(LeaseStatus.ID_FIELD_NUMBER, lease.id());
            response.end(begun);
        }
        replyOrRepeat(call, response.take(), () -> leases(call, message));
    }

    /** Holds an expiry still while the list is sorted, since other threads renew. */
    private record Listed(long id, long expiryNanos) {}
}
