package io.binnacle.mvcc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes the validated operations of one entry and writes their response bodies. If the response grows too large, it
 * is abandoned and execution continues as if no client were waiting. One instance per request, confined to the
 * transaction's thread.
 */
final class OpExecution {

    private static final ResponseHeader NESTED_HEADER = new ResponseHeader(0, 0, 0, 0);

    private final WriteTxn txn;
    private final long answerBytesMax;
    private final WriteObserver[] observers;
    private final ProtoWriter out;
    private final ResponseWriter answer;
    private boolean answered;
    /** The size at which the response was abandoned, or 0 if it was not. */
    private long givenUpBytes;

    /**
     * Creates an execution within the given transaction.
     *
     * @param answered whether a client is waiting for the response; if not, reads are skipped and the body is empty
     * @param answerBytesMax the maximum body size
     */
    OpExecution(WriteTxn txn, boolean answered, long answerBytesMax, WriteObserver[] observers) {
        this.txn = txn;
        this.answered = answered;
        this.answerBytesMax = answerBytesMax;
        this.observers = observers;
        this.out = new ProtoWriter(answered ? 64 : 0);
        this.answer = new ResponseWriter(out);
    }

    /** The response body that was written. */
    ResponseBody body() {
        return givenUpBytes > 0 ? new ResponseBody.TooLong(givenUpBytes) : new ResponseBody.Whole(out.take());
    }

    /** Whether the response is still being written and has space for this many more bytes. */
    private boolean takes(long bytes) {
        if (!answered || out.length() + bytes <= answerBytesMax) return answered;
        giveUp(bytes);
        return false;
    }

    private void giveUp(long bytes) {
        givenUpBytes = Math.max(1, out.length() + bytes);
        answered = false;
        out.reset();
        out.take(); // releases the buffer
    }

    /** Executes the transaction and writes its response, without the header. */
    void run(TxnPlan plan) {
        if (answered) answer.succeeded(plan.succeeded());
        if (plan.nested().isEmpty()) {
            for (Op op : plan.ops()) runAlone(op);
        } else {
            runNested(plan);
        }
    }

    private void runAlone(Op op) {
        ResponseWriter.Open open = answered ? answer.beginResponse(op) : null;
        run(op);
        if (answered && open != null) answer.endResponse(open);
    }

    private void runNested(TxnPlan plan) {
        ArrayDeque<ResponseWriter.Open> opened = new ArrayDeque<>();
        TxnPlan.@Nullable Place place = new TxnPlan.Place(plan);
        while (place != null) {
            Op op = place.next();
            if (op == null) {
                place = place.around();
                if (answered && place != null) answer.endResponse(opened.pop());
            } else if (op instanceof Txn) {
                place = place.within();
                if (!answered) continue;
                opened.push(answer.beginResponse(op));
                answer.header(NESTED_HEADER);
                answer.succeeded(place.succeeded());
            } else {
                runAlone(op);
            }
        }
    }

    private void run(Op op) {
        switch (op) {
            case Range range -> range(range);
            case Put put -> {
                Bytes previous = write(put);
                header(txn.revision());
                previous(put, previous);
            }
            case DeleteRange delete -> {
                List<Bytes> previous = new ArrayList<>();
                long deleted = delete(delete, previous);
                header(txn.revision());
                deleted(deleted, previous);
            }
            case Txn unused -> throw new Check.BrokenInvariant("cannot execute an empty operation");
            case Op.None unused -> throw new Check.BrokenInvariant("cannot execute an empty operation");
        }
    }

    private void header(long revision) {
        if (answered) answer.header(new ResponseHeader(0, 0, revision, 0));
    }

    private void range(Range request) {
        if (!answered) return;
        txn.countRanges(1);
        header(txn.revision());
        try (RangeRead read = RangeRead.of(txn, request)) {
            if (!read.fits()) {
                giveUp(read.bodyBytes());
            } else if (takes(read.bodyBytes())) {
                read.write(out);
            }
        }
    }

    /** Executes a standalone put and writes the response body. */
    void put(Put request) {
        previous(request, write(request));
    }

    private @Nullable Bytes write(Put request) {
        boolean needsOld = request.ignoreValue() || request.ignoreLease() || (request.prevKv() && answered);
        Bytes old = needsOld ? txn.get(request.key()) : null;
        if (needsOld) txn.countRanges(1);
        // A transaction may delete a key with a "from key" range and then put it with its old value, in which case
        // there is no old value.
        Bytes value = !request.ignoreValue() ? request.value() : old == null ? Bytes.EMPTY : KeyValue.value(old);
        long lease = !request.ignoreLease() ? request.lease() : old == null ? 0 : KeyValue.lease(old);
        txn.put(request.key(), value, lease);
        for (WriteObserver each : observers) each.put(request.key(), lease);
        return old;
    }

    private void previous(Put request, @Nullable Bytes old) {
        if (request.prevKv() && old != null && takes(old.length())) answer.putPrevious(old);
    }

    /** Executes a standalone delete and writes the response body. */
    void deleteRange(DeleteRange request) {
        List<Bytes> previous = new ArrayList<>();
        deleted(delete(request, previous), previous);
    }

    private long delete(DeleteRange request, List<Bytes> previous) {
        KeyRange range = KeyRange.of(request.key(), request.rangeEnd());
        txn.countDelete();
        if (request.prevKv() && answered) {
            IndexCursor cursor = txn.index().cursor(range, Long.MAX_VALUE);
            long bytes = 0;
            while (cursor.next() && txn.visited()) {
                bytes += ResponseWriter.rangePairLength(cursor.revision().length());
                if (!takes(bytes)) break;
                previous.add(txn.load(cursor.revision()));
            }
            if (!answered) previous.clear();
        }
        long count = request.rangeEnd().isEmpty() ? (txn.delete(request.key()) ? 1 : 0) : txn.deleteRange(range);
        for (WriteObserver each : observers) each.deleted(request, count);
        return count;
    }

    private void deleted(long count, List<Bytes> previous) {
        if (!answered) return;
        answer.deleted(count);
        for (Bytes pair : previous) answer.deletedPrevious(pair);
    }
}
