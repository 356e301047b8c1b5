package io.binnacle.mvcc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.ResponseWriter.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import org.jspecify.annotations.Nullable;

/**
 * Executes the validated operations of one entry and ends its transaction. It notes in a {@link WriteAnswer} what each
 * has done, and at which point it would read, but loads no value for the response. One instance per request, confined
 * to the transaction's thread.
 */
final class OpExecution {

    private final WriteTxn txn;
    private final WriteObserver[] observers;
    private final @Nullable WriteAnswer answer;

    /** {@code answered} says whether a client is waiting for the response. If not, reads are skipped. */
    OpExecution(WriteTxn txn, boolean answered, WriteObserver[] observers) {
        this.txn = txn;
        this.observers = observers;
        this.answer = answered ? new WriteAnswer() : null;
    }

    /** Executes a put or a deletion that is not part of a transaction. */
    Outcome alone(Op op) {
        run(op);
        return end();
    }

    Outcome run(TxnPlan plan) {
        TxnPlan.@Nullable Place place = new TxnPlan.Place(plan);
        if (answer != null) answer.beginTxn(place.succeeded());
        while (place != null) {
            Op op = place.next();
            if (op == null) {
                place = place.around();
                if (answer != null) answer.endTxn();
            } else if (op instanceof Txn) {
                place = place.within();
                if (answer != null) answer.beginTxn(place.succeeded());
            } else {
                run(op);
            }
        }
        return end();
    }

    private Outcome end() {
        EventBatch events = txn.end();
        if (answer == null) return new Outcome.Done(events.revision(), ResponseBody.empty(), events, null);
        return answer.end(events);
    }

    private void run(Op op) {
        switch (op) {
            case Range range -> range(range);
            case Put put -> put(put);
            case DeleteRange delete -> delete(delete);
            case Txn unused -> throw new Check.BrokenInvariant("cannot execute a transaction as one operation");
            case Op.None unused -> throw new Check.BrokenInvariant("cannot execute an empty operation");
        }
    }

    private void range(Range request) {
        if (answer == null) return;
        txn.countRanges(1);
        answer.add(Kind.RANGE, txn.revision(), 0, DeferredRead.of(txn, request));
    }

    private void put(Put request) {
        boolean keepsOld = request.ignoreValue() || request.ignoreLease();
        boolean returnsOld = request.prevKv() && answer != null;
        if (keepsOld || returnsOld) txn.countRanges(1);
        DeferredRead previous = returnsOld && txn.index().findLive(request.key(), Long.MAX_VALUE, new KeyRevision())
                ? DeferredRead.previous(request.key(), Bytes.EMPTY, txn.revision(), txn.lastSub(), 1)
                : null;
        Bytes old = keepsOld ? txn.get(request.key()) : null;
        // A transaction may delete a key with a "from key" range and then put it with its old value, in which case
        // there is no old value.
        Bytes value = !request.ignoreValue() ? request.value() : old == null ? Bytes.EMPTY : KeyValue.value(old);
        long lease = !request.ignoreLease() ? request.lease() : old == null ? 0 : KeyValue.lease(old);
        txn.put(request.key(), value, lease);
        for (WriteObserver each : observers) each.put(request.key(), lease);
        if (answer != null) answer.add(Kind.PUT, txn.revision(), 0, previous);
    }

    private void delete(DeleteRange request) {
        long revision = txn.revision();
        int lastSub = txn.lastSub();
        txn.countDelete();
        long count = request.rangeEnd().isEmpty()
                ? (txn.delete(request.key()) ? 1 : 0)
                : txn.deleteRange(KeyRange.of(request.key(), request.rangeEnd()));
        for (WriteObserver each : observers) each.deleted(request, count);
        if (answer == null) return;
        DeferredRead previous = request.prevKv() && count > 0
                ? DeferredRead.previous(request.key(), request.rangeEnd(), revision, lastSub, count)
                : null;
        answer.add(Kind.DELETE_RANGE, txn.revision(), count, previous);
    }
}
