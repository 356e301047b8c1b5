package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.LeaderKey;
import io.binnacle.api.v3electionpb.LeaderRequest;
import io.binnacle.api.v3electionpb.LeaderResponse;
import io.binnacle.api.v3electionpb.ProclaimRequest;
import io.binnacle.api.v3electionpb.ProclaimResponse;
import io.binnacle.api.v3electionpb.ResignRequest;
import io.binnacle.api.v3electionpb.ResignResponse;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallKind;
import io.binnacle.rpc.RpcMethod;
import java.util.List;

/** etcd's Election service, built on this member's keys and leases. */
public final class ElectionService {

    private static final String NAME = "v3electionpb.Election";

    private final Services services;
    private final InnerCalls calls;

    /** Creates the service; {@code inner} provides the member's KV, lease and watch methods. */
    public ElectionService(Services services, List<RpcMethod> inner) {
        this.services = services;
        this.calls = new InnerCalls(inner);
    }

    public List<RpcMethod> methods() {
        return List.of(
                services.method(NAME, "Campaign", CampaignRequest.getDefaultInstance(), this::campaign),
                services.method(NAME, "Proclaim", ProclaimRequest.getDefaultInstance(), this::proclaim),
                services.method(NAME, "Leader", LeaderRequest.getDefaultInstance(), this::leader),
                new RpcMethod(NAME, "Observe", CallKind.SERVER_STREAM, call -> new ObserveCall(services, calls, call)),
                services.method(NAME, "Resign", ResignRequest.getDefaultInstance(), this::resign));
    }

    private Candidacy candidacy(Call call, ByteString name) {
        return new Candidacy(calls, call, name, text -> call.finish(RefusalStatus.unknown(text)));
    }

    private void campaign(UnaryCall call, CampaignRequest request) {
        CampaignCall.begin(calls, call, request);
    }

    private void proclaim(Call call, ProclaimRequest request) {
        if (!request.hasLeader()) {
            call.finish(RefusalStatus.LEADER_FIELD_MISSING);
            return;
        }
        LeaderKey leader = request.getLeader();
        Candidacy own = candidacy(call, leader.getName());
        own.withLease(
                leader.getLease(),
                lease -> own.txn(proclamation(leader, lease, request.getValue()), done -> {
                    if (!done.getSucceeded()) {
                        call.finish(RefusalStatus.ELECTION_NOT_LEADER);
                    } else {
                        call.reply(Services.encode(ProclaimResponse.newBuilder().setHeader(done.getHeader())));
                    }
                }));
    }

    /** Builds a transaction that sets the candidate's key if its create revision is unchanged. */
    static TxnRequest proclamation(LeaderKey leader, long lease, ByteString value) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(leader.getKey())
                .setValue(value)
                .setLease(lease)
                .build();
        return TxnRequest.newBuilder()
                .addCompare(Candidacy.created(leader.getKey(), leader.getRev()))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .build();
    }

    private void leader(Call call, LeaderRequest request) {
        Candidacy queue = candidacy(call, request.getName());
        queue.range(queue.first(), found -> {
            if (found.getKvsCount() == 0) {
                call.finish(RefusalStatus.ELECTION_NO_LEADER);
                return;
            }
            call.reply(Services.encode(
                    LeaderResponse.newBuilder().setHeader(found.getHeader()).setKv(found.getKvs(0))));
        });
    }

    private void resign(Call call, ResignRequest request) {
        if (!request.hasLeader()) {
            call.finish(RefusalStatus.LEADER_FIELD_MISSING);
            return;
        }
        LeaderKey leader = request.getLeader();
        Candidacy own = candidacy(call, leader.getName());
        own.withLease(
                leader.getLease(),
                lease -> own.txn(
                        resignation(leader),
                        done -> call.reply(
                                Services.encode(ResignResponse.newBuilder().setHeader(done.getHeader())))));
    }

    /** Builds a transaction that deletes the candidate's key if its create revision is unchanged. */
    static TxnRequest resignation(LeaderKey leader) {
        return TxnRequest.newBuilder()
                .addCompare(Candidacy.created(leader.getKey(), leader.getRev()))
                .addSuccess(RequestOp.newBuilder()
                        .setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(leader.getKey())))
                .build();
    }
}
