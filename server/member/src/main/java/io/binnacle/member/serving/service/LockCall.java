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
import io.binnacle.api.wire.StrictWalk;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.RefusalStatus;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.CallReceiver;
import io.binnacle.rpc.Status;
import org.jspecify.annotations.Nullable;

/**
 * One Lock call: adds a key to the queue, then waits until it is the oldest. The key is removed if the caller cancels
 * while waiting or the wait fails.
 */
final class LockCall implements CallReceiver {

    private static final StrictWalk WALK = StrictWalk.of(LockRequest.class);

    private final Services services;
    private final InnerCalls calls;
    private final Call call;
    private @Nullable Candidacy candidacy;
    /** The caller's key while it is waiting; null before and after. */
    private @Nullable ByteString waiting;

    LockCall(Services services, InnerCalls calls, Call call) {
        this.services = services;
        this.calls = calls;
        this.call = call;
    }

    @Override
    public void message(Bytes message) {
        Services.Unary begin = Services.parsing(LockRequest.getDefaultInstance(), (same, request) -> begin(request));
        services.unary(call, WALK, begin).message(message);
    }

    private void begin(LockRequest request) {
        Candidacy entered = new Candidacy(calls, call, request.getName(), this::fail);
        candidacy = entered;
        entered.withLease(request.getLease(), lease -> enter(entered, lease));
    }

    private void enter(Candidacy queue, long lease) {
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
        queue.txn(request, entered -> entered(queue, key, entered));
    }

    private void entered(Candidacy queue, ByteString key, TxnResponse entered) {
        long mine = entered.getSucceeded()
                ? entered.getHeader().getRevision()
                : entered.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        RangeResponse owner = entered.getResponses(1).getResponseRange();
        if (owner.getKvsCount() == 0 || owner.getKvs(0).getCreateRevision() == mine) {
            reply(entered.getHeader(), key);
            return;
        }
        waiting = key;
        queue.awaitTurn(
                key,
                mine,
                header -> {
                    waiting = null;
                    reply(header, key);
                },
                () -> {
                    waiting = null;
                    call.finish(RefusalStatus.SESSION_EXPIRED);
                });
    }

    private void reply(ResponseHeader header, ByteString key) {
        call.reply(Services.encode(LockResponse.newBuilder().setHeader(header).setKey(key)));
    }

    private void fail(String text) {
        leave();
        call.finish(RefusalStatus.unknown(text));
    }

    @Override
    public void cancelled(Status why) {
        if (candidacy != null) candidacy.leaveWatch();
        leave();
    }

    private void leave() {
        if (waiting == null) return;
        DeleteRangeRequest delete =
                DeleteRangeRequest.newBuilder().setKey(waiting).build();
        waiting = null;
        calls.cleanUp(call, "etcdserverpb.KV/DeleteRange", delete);
    }
}
