package io.binnacle.member.serving.service;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberAddResponse;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberPromoteResponse;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveResponse;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateResponse;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.member.replication.cluster.Reconfiguration;
import io.binnacle.member.replication.cluster.Reconfiguration.Caller;
import io.binnacle.member.replication.cluster.Reconfiguration.Result;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.RpcMethod;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** etcd's Cluster service, which manages membership. */
public final class ClusterService {

    private static final String NAME = "etcdserverpb.Cluster";
    /** Maximum wait for a membership change, even if the client sets no deadline. */
    private static final long PATIENCE_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Services services;
    private final Reconfiguration changes;

    public ClusterService(Services services, Reconfiguration changes) {
        this.services = services;
        this.changes = changes;
    }

    public List<RpcMethod> methods() {
        return List.of(
                services.method(NAME, "MemberAdd", MemberAddRequest.getDefaultInstance(), this::add),
                services.method(NAME, "MemberRemove", MemberRemoveRequest.getDefaultInstance(), this::remove),
                services.method(NAME, "MemberUpdate", MemberUpdateRequest.getDefaultInstance(), this::update),
                services.method(NAME, "MemberPromote", MemberPromoteRequest.getDefaultInstance(), this::promote),
                services.method(NAME, "MemberList", MemberListRequest.getDefaultInstance(), this::list));
    }

    private void add(UnaryCall call, MemberAddRequest request) {
        Member newcomer = changes.newcomer(request.getPeerURLsList(), request.getIsLearner());
        if (newcomer == null) {
            Services.refuse(call, Refusal.MEMBER_BAD_URLS);
            return;
        }
        if (!services.administers(call)) return;
        changes.add(
                newcomer,
                deadline(call),
                answering(call, MemberAddResponse.newBuilder().setMember(newcomer.message())::addAllMembers));
    }

    private void remove(UnaryCall call, MemberRemoveRequest request) {
        if (!services.administers(call)) return;
        changes.remove(
                request.getID(), deadline(call), answering(call, MemberRemoveResponse.newBuilder()::addAllMembers));
    }

    private void update(UnaryCall call, MemberUpdateRequest request) {
        if (!services.administers(call)) return;
        changes.update(
                request.getID(),
                request.getPeerURLsList(),
                deadline(call),
                answering(call, MemberUpdateResponse.newBuilder()::addAllMembers));
    }

    private void promote(UnaryCall call, MemberPromoteRequest request) {
        if (!services.administers(call)) return;
        changes.promote(
                call.loop(),
                request.getID(),
                Identities.tokenOf(call),
                deadline(call),
                answering(call, MemberPromoteResponse.newBuilder()::addAllMembers));
    }

    private void list(Call call, MemberListRequest request) {
        if (request.getLinearizable()) {
            services.afterBarrier(call, () -> answerList(call));
        } else {
            answerList(call);
        }
    }

    private void answerList(Call call) {
        if (call.ended() || !services.requireUser(call)) return;
        List<Member> members = services.member().membership().members();
        reply(call, MemberListResponse.newBuilder().addAllMembers(Member.messages(members)));
    }

    /** The caller's deadline on the member's clock. */
    private long deadline(Call call) {
        long now = services.member().clock().nanoTime();
        long left = call.deadlineNanos() == Long.MAX_VALUE
                ? PATIENCE_NANOS
                : call.deadlineNanos() - call.loop().nanoTime();
        return now + Math.min(PATIENCE_NANOS, left);
    }

    private Caller answering(
            UnaryCall call, Function<List<io.binnacle.api.etcdserverpb.Member>, Message.Builder> response) {
        return new Caller() {
            @Override
            public void accept(Result result) {
                call.loop().execute(() -> {
                    switch (result) {
                        case Result.Changed(List<Member> members) ->
                            reply(call, response.apply(Member.messages(members)));
                        case Result.Refused(Refusal why) -> Services.refuse(call, why);
                    }
                });
            }

            @Override
            public boolean wanted() {
                return call.wanted();
            }
        };
    }

    /** This service's responses carry no revision. */
    private void reply(Call call, Message.Builder response) {
        ResponseHeader full = services.header(0);
        ResponseHeader header = new ResponseHeader(full.clusterId(), full.memberId(), 0, full.raftTerm());
        call.reply(Services.headed(header, Services.encode(response)));
    }
}
