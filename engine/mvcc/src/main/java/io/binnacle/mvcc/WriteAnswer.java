package io.binnacle.mvcc;

import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.ResponseHeader;
import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.kv.ResponseWriter.Kind;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The response to a write that was applied, with revisions in place of the pairs that it lists. It holds no value and
 * no view, and can be {@linkplain #read read} any number of times from a later view. The apply thread builds it and
 * hands it to the caller, who must close it. Clients control the nesting depth, so nothing here recurses.
 */
public final class WriteAnswer implements AutoCloseable {

    private static final int NO_PARENT = -1;

    /**
     * The response to one operation.
     *
     * @param parent the position of the enclosing transaction's step
     * @param revision for its header
     * @param number the keys that a deletion has removed; for a transaction, 1 if it has succeeded
     */
    private record Step(
            int parent,
            Kind kind,
            long revision,
            long number,
            @Nullable DeferredRead read) {
        ResponseHeader header() {
            return new ResponseHeader(0, 0, revision, 0);
        }

        int numberLength() {
            return kind == Kind.TXN
                    ? ResponseWriter.succeededLength(number != 0)
                    : ResponseWriter.deletedLength(number);
        }

        void writeNumber(ResponseWriter writer) {
            if (kind == Kind.TXN) {
                writer.succeeded(number != 0);
            } else {
                writer.deleted(number);
            }
        }
    }

    /** In the order of the response. The first is the request's own, whose header is not part of the body. */
    private final List<Step> steps = new ArrayList<>(2);

    private int openTxn = NO_PARENT;
    private long revision;
    /** The oldest revision that a read needs. Stays at its start if there is no read. */
    private long oldestRevision = Long.MAX_VALUE;

    private long keysToVisit;
    private UnreadAnswers.@Nullable Group group;

    WriteAnswer() {}

    void beginTxn(boolean succeeded) {
        add(Kind.TXN, 0, succeeded ? 1 : 0, null); // as in etcd, a nested transaction's header is empty
        openTxn = steps.size() - 1;
    }

    void endTxn() {
        openTxn = steps.get(openTxn).parent();
    }

    void add(Kind kind, long headerRevision, long number, @Nullable DeferredRead read) {
        steps.add(new Step(openTxn, kind, headerRevision, number, read));
        if (read == null) return;
        oldestRevision = Math.min(oldestRevision, read.oldestRevision());
        keysToVisit += read.keysToVisit();
    }

    /** The write's outcome. If the response lists no pairs, it is encoded at once. */
    Outcome end(EventBatch events) {
        revision = events.revision();
        if (oldestRevision != Long.MAX_VALUE) return new Outcome.Done(revision, ResponseBody.empty(), events, this);
        Bytes whole = layOut(new @Nullable RangeRead[steps.size()], List.of());
        return new Outcome.Done(revision, new ResponseBody.Whole(whole), events, null);
    }

    void join(UnreadAnswers.Group unread) {
        group = unread;
    }

    /** Whether the transaction that this answers has taken its first branch. */
    public boolean succeeded() {
        return steps.getFirst().number() != 0;
    }

    /** Leaves out the response to the transaction's last operation. */
    public void dropLastResponse() {
        Step dropped;
        do {
            dropped = steps.removeLast();
        } while (dropped.parent() > 0);
    }

    /** About how many keys {@link #read} will visit, to help decide where to run it. */
    public long keysToVisit() {
        return keysToVisit;
    }

    /** What {@link #read} {@linkplain Sort#pairsHeld holds} while it sorts. */
    public long sortedPairs(MvccView view) {
        long pairs = 0;
        for (Step step : steps) {
            if (step.read() != null) pairs += Sort.pairsHeld(view, step.read().request());
        }
        return pairs;
    }

    /** A read-only request for the stored values that {@link #read} loads. See {@link ColdValues}. */
    public Op storedValues() {
        List<Op> ranges = new ArrayList<>();
        for (Step step : steps) {
            if (step.read() != null) ranges.add(step.read().olderValues());
        }
        return new Txn(List.of(), ranges, List.of());
    }

    /**
     * Acquires a view to read from: the newest one, which the caller holds, unless it has lost the revisions to a
     * compaction. Returns null if they were not {@linkplain UnreadAnswers kept} for so long.
     */
    public @Nullable MvccView hold(MvccView newest) {
        MvccView view = isReadableIn(newest) ? newest : Check.present(group).view();
        return view != null && view.acquire() ? view : null;
    }

    private boolean isReadableIn(MvccView view) {
        return view.compactRevision() <= oldestRevision && revision <= view.revision();
    }

    /** Builds the response as {@link KvExecutor#read(MvccView, io.binnacle.api.kv.Op, BooleanSupplier)} does. */
    public Outcome read(MvccView view, BooleanSupplier wanted) {
        Check.that(isReadableIn(view), "the view lacks revisions of the write at %d", revision);
        ViewReads state = new ViewReads(view, wanted);
        @Nullable RangeRead[] reads = new @Nullable RangeRead[steps.size()];
        for (int at = 0; at < reads.length; at++) {
            Step step = steps.get(at);
            DeferredRead deferred = step.read();
            if (deferred == null) continue;
            reads[at] = RangeRead.of(state, step.kind(), deferred.request(), deferred.lastSub(), deferred.liveKeys());
        }
        List<RangeBody.Part> parts = new ArrayList<>(1);
        Bytes tail = layOut(reads, parts);
        return KvExecutor.answer(state, revision, parts, tail);
    }

    /** Adds each step's read to {@code parts} with the bytes before it, and returns the bytes after the last. */
    private Bytes layOut(@Nullable RangeRead[] reads, List<RangeBody.Part> parts) {
        long[] bodyBytes = new long[reads.length];
        for (int at = reads.length - 1; at >= 0; at--) { // backwards, so that a transaction's steps come before it
            Step step = steps.get(at);
            RangeRead read = reads[at];
            bodyBytes[at] += step.numberLength() + (read == null ? 0 : read.bodyBytes());
            if (at > 0)
                bodyBytes[step.parent()] += ResponseWriter.responseLength(step.kind(), step.header(), bodyBytes[at]);
        }
        ProtoWriter out = new ProtoWriter(32);
        ResponseWriter writer = new ResponseWriter(out);
        for (int at = 0; at < reads.length; at++) {
            Step step = steps.get(at);
            if (at > 0) writer.beginResponse(step.kind(), step.header(), bodyBytes[at]);
            step.writeNumber(writer);
            RangeRead read = reads[at];
            if (read == null) continue;
            parts.add(new RangeBody.Part(out.toBytes(), read));
            out.reset();
        }
        return out.take();
    }

    /** Tells that no view need be kept for this any longer. Idempotent. */
    @Override
    public void close() {
        if (group != null) group.leave();
        group = null;
    }
}
