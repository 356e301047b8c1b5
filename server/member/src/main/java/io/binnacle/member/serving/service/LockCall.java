package io.binnacle.member.serving.service;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;

/**
 * One Lock call: adds a key to the queue, then waits until it is the oldest. The key is removed if the caller cancels
 * while waiting or the wait fails.
 */
final class LockCall {

    private final InnerCalls calls;
    private final Call call;
    private final Candidacy queue;

    private LockCall(InnerCalls calls, Call call, ByteString name) {
        this.calls = calls;
        this.call = call;
        this.queue = new Candidacy(calls, call, name, this::fail);
    }

    /** Responds past the wrapper, which would log each long wait as slow. So that tells only of a cancellation. */
    static void begin(InnerCalls calls, UnaryCall call, LockRequest request) {
        LockCall lock = new LockCall(calls, call.delegate(), request.getName());
        call.onEnd(lock.queue::leave);
        lock.queue.withLease(request.getLease(), lock::enter);
    }

    private void enter(long lease) {
        ByteString key = queue.key(lease);
        RequestOp put = RequestOp.newBuilder()
                .setRequestPut(PutRequest.newBuilder().setKey(key).setLease(lease))
                .build();
        RequestOp get = RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(key))
                .build();
        RequestOp owner = RequestOp.newBuilder().setRequestRange(queue.first()).build();
        TxnRequest request = TxnRequest.newBuilder()
                .addCompare(Candidacy.created(key, 0))
                .addSuccess(put)
                .addSuccess(owner)
                .addFailure(get)
                .addFailure(owner)
                .build();
        queue.txn(request, entered -> entered(key, entered));
    }

    private void entered(ByteString key, TxnResponse entered) {
        long mine = entered.getSucceeded()
                ? entered.getHeader().getRevision()
                : entered.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        RangeResponse owner = entered.getResponses(1).getResponseRange();
        if (owner.getKvsCount() == 0 || owner.getKvs(0).getCreateRevision() == mine) {
            reply(entered.getHeader(), key);
            return;
        }
        DeleteRangeRequest delete = DeleteRangeRequest.newBuilder().setKey(key).build();
        Runnable withdraw = () -> calls.cleanUp(call, "etcdserverpb.KV/DeleteRange", delete);
        queue.awaitTurn(key, mine, withdraw, header -> reply(header, key), RefusalStatus.SESSION_EXPIRED);
    }

    private void reply(ResponseHeader header, ByteString key) {
        call.reply(Services.encode(LockResponse.newBuilder().setHeader(header).setKey(key)));
    }

    private void fail(String text) {
        queue.leave();
        call.finish(RefusalStatus.unknown(text));
    }
}
