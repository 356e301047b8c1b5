package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.api.v3electionpb.CampaignRequest;
import io.binnacle.api.v3electionpb.CampaignResponse;
import io.binnacle.api.v3electionpb.LeaderKey;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;

/**
 * One Campaign call: creates a key with the candidate's value, then waits until it is the oldest. A caller that cancels
 * while waiting resigns.
 */
final class CampaignCall {

    private final InnerCalls calls;
    private final Call call;
    private final Candidacy queue;

    private CampaignCall(InnerCalls calls, Call call, ByteString name) {
        this.calls = calls;
        this.call = call;
        this.queue = new Candidacy(calls, call, name, text -> call.finish(RefusalStatus.unknown(text)));
    }

    /** Responds past the wrapper, as {@link LockCall#begin} does. */
    static void begin(InnerCalls calls, UnaryCall call, CampaignRequest request) {
        CampaignCall campaign = new CampaignCall(calls, call.delegate(), request.getName());
        call.onEnd(campaign.queue::leave);
        campaign.queue.withLease(request.getLease(), lease -> campaign.enter(request, lease));
    }

    private void enter(CampaignRequest request, long lease) {
        ByteString key = queue.key(lease);
        PutRequest put = PutRequest.newBuilder()
                .setKey(key)
                .setValue(request.getValue())
                .setLease(lease)
                .build();
        TxnRequest txn = TxnRequest.newBuilder()
                .addCompare(Candidacy.created(key, 0))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addFailure(RequestOp.newBuilder()
                        .setRequestRange(RangeRequest.newBuilder().setKey(key)))
                .build();
        queue.txn(txn, entered -> entered(request, lease, entered));
    }

    private void entered(CampaignRequest request, long lease, TxnResponse entered) {
        LeaderKey.Builder own = LeaderKey.newBuilder()
                .setName(request.getName())
                .setKey(queue.key(lease))
                .setRev(entered.getHeader().getRevision())
                .setLease(lease);
        if (entered.getSucceeded()) {
            await(own.build(), entered.getHeader());
            return;
        }
        KeyValue there = entered.getResponses(0).getResponseRange().getKvs(0);
        LeaderKey leader = own.setRev(there.getCreateRevision()).build();
        if (there.getValue().equals(request.getValue())) {
            await(leader, entered.getHeader());
            return;
        }
        queue.txn(ElectionService.proclamation(leader, lease, request.getValue()), done -> {
            if (done.getSucceeded()) {
                await(leader, entered.getHeader());
            } else {
                call.finish(RefusalStatus.ELECTION_NOT_LEADER);
            }
        });
    }

    private void await(LeaderKey own, ResponseHeader header) {
        queue.awaitTurn(
                own.getKey(),
                own.getRev(),
                () -> calls.cleanUp(call, "etcdserverpb.KV/Txn", ElectionService.resignation(own)),
                unused -> call.reply(Services.encode(
                        CampaignResponse.newBuilder().setHeader(header).setLeader(own))),
                RefusalStatus.ELECTION_NOT_LEADER);
    }
}
