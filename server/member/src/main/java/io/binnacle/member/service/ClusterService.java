package io.binnacle.member.service;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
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
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.cluster.Reconfiguration;
import io.binnacle.member.cluster.Reconfiguration.Caller;
import io.binnacle.member.cluster.Reconfiguration.Result;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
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

    /** Creates the service for a member. */
    public ClusterService(Services services, Reconfiguration changes) {
        this.services = services;
        this.changes = changes;
    }

    /** The service's methods. */
    public List<RpcMethod> methods() {
        return List.of(
                unary("MemberAdd", MemberAddRequest.parser(), MemberAddRequest.getDefaultInstance(), this::add),
                unary(
                        "MemberRemove",
                        MemberRemoveRequest.parser(),
                        MemberRemoveRequest.getDefaultInstance(),
                        this::remove),
                unary(
                        "MemberUpdate",
                        MemberUpdateRequest.parser(),
                        MemberUpdateRequest.getDefaultInstance(),
                        this::update),
                unary(
                        "MemberPromote",
                        MemberPromoteRequest.parser(),
                        MemberPromoteRequest.getDefaultInstance(),
                        this::promote),
                unary("MemberList", MemberListRequest.parser(), MemberListRequest.getDefaultInstance(), this::list));
    }

    @FunctionalInterface
    private interface Handler<T> {
        void handle(UnaryCall call, T request);
    }

    private <T extends Message> RpcMethod unary(String method, Parser<T> parser, T prototype, Handler<T> handler) {
        StrictWalk walk = StrictWalk.of(prototype.getClass());
        return new RpcMethod(
                NAME,
                method,
                CallKind.UNARY,
                call -> services.unary(call, walk, (same, message) -> {
                    try {
                        handler.handle(same, parser.parseFrom(message.asByteBuffer()));
                    } catch (InvalidProtocolBufferException malformed) {
                        same.finish(RefusalStatus.unreadable(malformed.getMessage()));
                    }
                }));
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
                answering(
                        call,
                        members -> MemberAddResponse.newBuilder()
                                .setMember(message(newcomer))
                                .addAllMembers(messages(members))
                                .build()));
    }

    private void remove(UnaryCall call, MemberRemoveRequest request) {
        if (!services.administers(call)) return;
        changes.remove(
                request.getID(),
                deadline(call),
                answering(
                        call,
                        members -> MemberRemoveResponse.newBuilder()
                                .addAllMembers(messages(members))
                                .build()));
    }

    private void update(UnaryCall call, MemberUpdateRequest request) {
        if (!services.administers(call)) return;
        changes.update(
                request.getID(),
                request.getPeerURLsList(),
                deadline(call),
                answering(
                        call,
                        members -> MemberUpdateResponse.newBuilder()
                                .addAllMembers(messages(members))
                                .build()));
    }

    private void promote(UnaryCall call, MemberPromoteRequest request) {
        if (!services.administers(call)) return;
        changes.promote(
                call.loop(),
                request.getID(),
                Services.token(call),
                deadline(call),
                answering(
                        call,
                        members -> MemberPromoteResponse.newBuilder()
                                .addAllMembers(messages(members))
                                .build()));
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
        reply(
                call,
                MemberListResponse.newBuilder()
                        .addAllMembers(messages(services.member().membership().members()))
                        .build());
    }

    /** The caller's deadline on the member's clock. */
    private long deadline(Call call) {
        long now = services.member().clock().nanoTime();
        long left = call.deadlineNanos() == Long.MAX_VALUE
                ? PATIENCE_NANOS
                : call.deadlineNanos() - call.loop().nanoTime();
        return now + Math.min(PATIENCE_NANOS, left);
    }

    private Caller answering(UnaryCall call, Function<List<Member>, Message> response) {
        return new Caller() {
            @Override
            public void accept(Result result) {
                call.loop().execute(() -> {
                    switch (result) {
                        case Result.Changed(List<Member> members) -> reply(call, response.apply(members));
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
    private void reply(Call call, Message response) {
        ResponseHeader full = services.header(0);
        ResponseHeader header = new ResponseHeader(full.clusterId(), full.memberId(), 0, full.raftTerm());
        call.reply(Services.headed(header, Bytes.of(response.toByteArray())));
    }

    private static List<io.binnacle.api.etcdserverpb.Member> messages(List<Member> members) {
        return members.stream().map(ClusterService::message).toList();
    }

    private static io.binnacle.api.etcdserverpb.Member message(Member member) {
        return io.binnacle.api.etcdserverpb.Member.newBuilder()
                .setID(member.id())
                .setName(RawText.shown(member.name()))
                .addAllPeerURLs(member.peerUrls())
                .addAllClientURLs(member.clientUrls())
                .setIsLearner(member.learner())
                .build();
    }
}
