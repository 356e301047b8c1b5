package io.binnacle.mvcc;

import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.kv.ResponseWriter.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Executes decoded key-value requests that have passed {@link RequestCheck} and returns the encoded response without
 * its header. A write returns a {@link WriteAnswer} instead if the response lists stored pairs. The write methods run
 * on the apply thread, one call per entry. The static methods read a view and may be called by any thread that holds
 * it.
 */
public final class KvExecutor {

    private final MvccStore store;
    private final LeaseBook leases;
    private final WriteObserver[] observers;

    /** Creates an executor that writes to the store, uses the given lease book and tells the observers. */
    public KvExecutor(MvccStore store, LeaseBook leases, WriteObserver... observers) {
        this.store = store;
        this.leases = leases;
        this.observers = observers.clone();
    }

    public Outcome put(Put request) {
        WriteTxn txn = store.write(leases);
        KvRefusal refusal = TxnPlan.refusal(txn, leases, request);
        if (refusal != null) return refused(txn, refusal);
        if (!request.prevKv() && !request.ignoreValue() && !request.ignoreLease()) {
            txn.put(request.key(), request.value(), request.lease());
            for (WriteObserver each : observers) each.put(request.key(), request.lease());
            return new Outcome.Done(txn.revision(), ResponseBody.empty(), txn.end(), null);
        }
        return new OpExecution(txn, true, observers).alone(request);
    }

    /** Executes a deletion. See {@link #txn} for {@code answered}. */
    public Outcome deleteRange(DeleteRange request, boolean answered) {
        return new OpExecution(store.write(leases), answered, observers).alone(request);
    }

    /**
     * Executes a transaction that may write.
     *
     * @param answered whether a client on this member is waiting for the response; if not, reads are skipped and the
     *     body is empty, with no other effect
     */
    public Outcome txn(Txn request, boolean answered) {
        WriteTxn txn = store.write(leases);
        txn.countRanges(request.compares().size());
        TxnPlan plan = TxnPlan.of(request, new CompareCheck(txn));
        KvRefusal refusal = plan.refusal(txn, leases);
        if (refusal != null) return refused(txn, refusal);
        for (WriteObserver each : observers) each.branched(plan.succeeded());
        return new OpExecution(txn, answered, observers).run(plan);
    }

    private static Outcome refused(WriteTxn txn, KvRefusal why) {
        Check.that(!txn.changed(), "a rejected request modified the store");
        txn.end();
        return new Outcome.Refused(why);
    }

    /**
     * Estimates in logarithmic time how many keys {@link #read} will visit, to help decide where to run it. Currently
     * deleted keys are not counted, although a historical read visits them.
     */
    public static long keysToVisit(MvccView view, Op request) {
        return request instanceof Range range
                ? keysToVisit(view.index(), view.revision(), range)
                : keysToVisit(view, (Txn) request);
    }

    static long keysToVisit(IndexView index, long latestRevision, Range request) {
        boolean past = request.revision() > 0 && request.revision() != latestRevision;
        if (request.rangeEnd().isEmpty() || (request.countOnly() && !past)) return 1;
        long live = index.countLive(KeyRange.of(request.key(), request.rangeEnd()));
        return !past && RequestCheck.stopsAtLimit(request) ? Math.min(request.limit(), live) : live;
    }

    /** The keys that the comparisons visit, plus the more expensive branch. */
    private static long keysToVisit(MvccView view, Txn request) {
        long guards = 0;
        for (Compare compare : request.compares()) {
            guards += compare.rangeEnd().isEmpty()
                    ? 1
                    : view.index().countLive(KeyRange.of(compare.key(), compare.rangeEnd()));
        }
        return guards + Math.max(keysToVisit(view, request.success()), keysToVisit(view, request.failure()));
    }

    private static long keysToVisit(MvccView view, List<Op> ops) {
        long keys = 0;
        for (Op op : ops) {
            if (op instanceof Range range) keys += keysToVisit(view, range);
        }
        return keys;
    }

    /**
     * The present size of the values among the first keys of each range that a read asks for. Both branches of a
     * transaction count. Reads only the index.
     */
    public static long valueBytes(MvccView view, Op read, int keysMax) {
        long bytes = 0;
        if (read instanceof Txn txn) {
            for (Op op : txn.success()) bytes += valueBytes(view, op, keysMax);
            for (Op op : txn.failure()) bytes += valueBytes(view, op, keysMax);
        } else if (read instanceof Range range && !range.countOnly() && !range.keysOnly()) {
            IndexCursor keys = view.index().cursor(KeyRange.of(range.key(), range.rangeEnd()), view.revision());
            long left = range.limit() > 0 ? Math.min(range.limit(), keysMax) : keysMax;
            for (; left > 0 && keys.next(); left--) bytes += keys.revision().length();
        }
        return bytes;
    }

    /**
     * Executes a range, or a transaction that is {@linkplain RequestCheck#readOnly read-only}. A large response
     * acquires its own reference to the view and releases it when closed.
     *
     * @param wanted polled every few thousand keys to see if the caller is still waiting; if not, the outcome is
     *     unspecified but must still be closed
     */
    public static Outcome read(MvccView view, Op request, BooleanSupplier wanted) {
        ViewReads state = new ViewReads(view, wanted);
        return request instanceof Range range ? range(state, range) : readTxn(state, (Txn) request);
    }

    private static Outcome range(ViewReads state, Range request) {
        KvRefusal refusal = RangeRead.refusal(state, request);
        if (refusal != null) return new Outcome.Refused(refusal);
        boolean plainGet = request.rangeEnd().isEmpty()
                && !request.countOnly()
                && !request.keysOnly()
                && request.limit() >= 0
                && !request.isFiltered();
        ResponseBody single = plainGet ? get(state, request) : null;
        if (single != null) return Outcome.Done.read(state.revision(), single);
        List<RangeBody.Part> parts = List.of(new RangeBody.Part(Bytes.EMPTY, RangeRead.of(state, request)));
        Outcome.Done done = answer(state, state.revision(), parts, Bytes.EMPTY);
        if (plainGet && done.body() instanceof RangeBody large) large.loadFirst();
        return done;
    }

    /** Builds a small response immediately and a large one as the client consumes it. */
    static Outcome.Done answer(ViewReads state, long revision, List<RangeBody.Part> parts, Bytes tail) {
        long length = tail.length();
        for (RangeBody.Part part : parts) length += part.lengthBytes();
        if (length > state.view().limits().wholeBytes()) {
            Check.that(state.view().acquire(), "range read from a released view");
            return Outcome.Done.read(revision, new RangeBody(state, parts, tail, length));
        }
        ProtoWriter out = new ProtoWriter((int) length);
        for (RangeBody.Part part : parts) {
            out.raw(part.head());
            part.read().write(out);
        }
        out.raw(tail);
        return Outcome.Done.read(revision, new ResponseBody.Whole(out.take()));
    }

    /** Reads a single key, for which order and limit are irrelevant. Null if its response is not small. */
    private static @Nullable ResponseBody get(ViewReads state, Range request) {
        KeyRevision found = new KeyRevision();
        long at = request.revision() <= 0 ? state.revision() : request.revision();
        if (!state.index().findLive(request.key(), at, found)) return ResponseBody.empty();
        if (found.length() > state.view().limits().wholeBytes()) return null;
        Bytes record;
        try {
            record = state.load(found);
        } catch (RuntimeException failed) {
            throw UnreadableValue.ifDamage(request.key(), failed);
        }
        ProtoWriter out = new ProtoWriter(
                ResponseWriter.pairLength(record.length()) + ResponseWriter.rangeTotalsLength(false, 1));
        ResponseWriter writer = new ResponseWriter(out);
        writer.pair(Kind.RANGE, record);
        writer.rangeTotals(false, 1);
        return new ResponseBody.Whole(out.take());
    }

    private static Outcome readTxn(ViewReads state, Txn request) {
        TxnPlan plan = TxnPlan.of(request, new CompareCheck(state));
        for (Op op : plan.ops()) {
            KvRefusal refusal = op instanceof Range range ? RangeRead.refusalInTxn(state, range) : null;
            if (refusal != null) return new Outcome.Refused(refusal);
        }
        ResponseHeader header = new ResponseHeader(0, 0, state.revision(), 0);
        ProtoWriter head = new ProtoWriter(32);
        ResponseWriter writer = new ResponseWriter(head);
        writer.succeeded(plan.succeeded());
        if (plan.ops().isEmpty()) return Outcome.Done.read(state.revision(), new ResponseBody.Whole(head.take()));
        List<RangeBody.Part> parts = new ArrayList<>(plan.ops().size());
        for (Op op : plan.ops()) {
            if (!(op instanceof Range range)) {
                throw new Check.BrokenInvariant("unexpected operation in a read-only transaction");
            }
            RangeRead read = RangeRead.of(state, range);
            writer.beginResponse(Kind.RANGE, header, read.bodyBytes());
            parts.add(new RangeBody.Part(head.toBytes(), read));
            head.reset();
        }
        return answer(state, state.revision(), parts, Bytes.EMPTY);
    }

    /**
     * The encoded pair for a key at the given revision of the view, or null if the key did not exist then. For internal
     * lookups rather than requests.
     */
    public static @Nullable Bytes get(MvccView view, Bytes key, long revision) {
        KeyRevision found = new KeyRevision();
        return view.index().findLive(key, revision, found) ? new ViewReads(view).load(found) : null;
    }

    /** The same pair, decoded. */
    public static @Nullable KeyValue pair(MvccView view, Bytes key, long revision) {
        Bytes record = get(view, key, revision);
        return record == null ? null : KeyValue.decode(record);
    }
}
