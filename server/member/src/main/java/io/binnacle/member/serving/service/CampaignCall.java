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
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * One Campaign call: creates a key with the candidate's value, then waits until it is the oldest. A caller that cancels
 * while waiting resigns.
 */
final class CampaignCall implements CallReceiver {

    private static final StrictWalk WALK = StrictWalk.of(CampaignRequest.class);

    private final Services services;
    private final InnerCalls calls;
    private final Call call;
    private @Nullable Candidacy candidacy;
    /** The caller's key while it is waiting; null before and after. */
    private @Nullable LeaderKey waiting;

    CampaignCall(Services services, InnerCalls calls, Call call) {
        this.services = services;
        this.calls = calls;
        this.call = call;
    }

    @Override
    public void message(Bytes message) {
        Services.Unary begin =
                Services.parsing(CampaignRequest.getDefaultInstance(), (same, request) -> begin(request));
        services.unary(call, WALK, begin).message(message);
    }

    private void begin(CampaignRequest request) {
        Candidacy entered =
                new Candidacy(calls, call, request.getName(), text -> call.finish(RefusalStatus.unknown(text)));
        candidacy = entered;
        entered.withLease(request.getLease(), lease -> enter(entered, request, lease));
    }

    private void enter(Candidacy queue, CampaignRequest request, long lease) {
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
        queue.txn(txn, entered -> entered(queue, request, lease, entered));
    }

    private void entered(Candidacy queue, CampaignRequest request, long lease, TxnResponse entered) {
        LeaderKey.Builder own = LeaderKey.newBuilder()
                .setName(request.getName())
                .setKey(queue.key(lease))
                .setRev(entered.getHeader().getRevision())
                .setLease(lease);
        if (entered.getSucceeded()) {
            await(queue, own.build(), entered.getHeader());
            return;
        }
        KeyValue there = entered.getResponses(0).getResponseRange().getKvs(0);
        LeaderKey leader = own.setRev(there.getCreateRevision()).build();
        if (there.getValue().equals(request.getValue())) {
            await(queue, leader, entered.getHeader());
            return;
        }
        queue.txn(ElectionService.proclamation(leader, lease, request.getValue()), done -> {
            if (done.getSucceeded()) {
                await(queue, leader, entered.getHeader());
            } else {
                call.finish(RefusalStatus.ELECTION_NOT_LEADER);
            }
        });
    }

    private void await(Candidacy queue, LeaderKey own, ResponseHeader header) {
        waiting = own;
        queue.awaitTurn(
                own.getKey(),
                own.getRev(),
                unused -> {
                    waiting = null;
                    call.reply(Services.encode(
                            CampaignResponse.newBuilder().setHeader(header).setLeader(own)));
                },
                () -> {
                    waiting = null;
                    call.finish(RefusalStatus.ELECTION_NOT_LEADER);
                });
    }

    @Override
    public void cancelled(Status why) {
        if (candidacy != null) candidacy.leaveWatch();
        if (waiting == null) return;
        calls.cleanUp(call, "etcdserverpb.KV/Txn", ElectionService.resignation(waiting));
        waiting = null;
    }
}
