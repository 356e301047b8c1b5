package io.binnacle.mvcc;

import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import java.util.function.BooleanSupplier;

/**
 * A range stream, produced one message at a time. Each message is read from the latest view but at the revision of the
 * first message. The caller holds a view only while fetching a message. Use from one thread at a time.
 */
public final class RangeStream {

    private static final int FIRST_CHUNK_PAIRS = 10;

    /** The next step of the stream. */
    public sealed interface Step {}

    /**
     * One message: the fields of its RangeResponse after the header.
     *
     * @param body the fields; every message but the last contains only pairs
     * @param last whether this is the final message, the only one with a header
     * @param headerRevision the revision for that header
     */
    public record Message(Bytes body, boolean last, long headerRevision) implements Step {}

    /** The stream ends with an error. */
    public record Failed(KvRefusal why) implements Step {}

    private final Range request;
    private final long requestBytesMax;
    /** The number of pairs that may still be sent; 0 or less means unlimited. */
    private long budget;

    private long chunkPairs;
    private Bytes nextKey;
    private long readRevision;
    private long headerRevision;
    private long sent;
    private boolean first = true;

    /**
     * Creates a stream for a request that has passed {@link RequestCheck#rangeStream}.
     *
     * @param requestBytesMax the member's request size limit, which message sizes converge towards
     */
    public RangeStream(Range request, long requestBytesMax) {
        this.request = request;
        this.requestBytesMax = requestBytesMax;
        this.budget = request.limit();
        this.chunkPairs = budget == 0 ? FIRST_CHUNK_PAIRS : Math.min(FIRST_CHUNK_PAIRS, budget);
        this.nextKey = request.key();
        this.readRevision = request.revision();
    }

    /** Creates a stream that goes on where another stands, which stays there. */
    public RangeStream(RangeStream other) {
        this(other.request, other.requestBytesMax);
        budget = other.budget;
        chunkPairs = other.chunkPairs;
        nextKey = other.nextKey;
        readRevision = other.readRevision;
        headerRevision = other.headerRevision;
        sent = other.sent;
        first = other.first;
    }

    /** The number of pairs in the messages so far. */
    public long pairsSent() {
        return sent;
    }

    /** Returns the next message. Cannot be cancelled. */
    public Step next(MvccView view) {
        return next(view, () -> true);
    }

    /**
     * Reads the next message from the view, which the caller must hold. Do not call after the last message.
     *
     * @param wanted polled every few thousand keys to see if the caller is still waiting; if not, the result is
     *     unspecified
     */
    public Step next(MvccView view, BooleanSupplier wanted) {
        ViewReads state = new ViewReads(view, wanted);
        Range chunk = chunk();
        KvRefusal refusal = RangeRead.refusal(state, chunk);
        if (refusal != null) return new Failed(refusal);
        if (first) {
            headerRevision = state.revision();
            if (request.revision() <= 0) readRevision = headerRevision;
            first = false;
        }
        RangeRead read =
                request.countOnly() ? RangeRead.of(state, chunk) : RangeRead.piece(state, chunk, 2 * requestBytesMax);
        boolean allPairs = sent == 0 && !read.more() && !request.countOnly();
        sent += read.pairsFound();
        if (allPairs && request.sortTarget() != RequestCheck.TARGET_KEY) { // as in etcd, one message is sorted
            return new Message(lastBody(state, RangeRead.of(state, request)), true, headerRevision);
        }
        boolean budgetSpent = request.limit() > 0 && read.pairsFound() >= budget;
        boolean last = request.countOnly() || !read.more() || budgetSpent;
        return new Message(last ? lastBody(state, read) : body(read), last, headerRevision);
    }

    /** Estimates in logarithmic time how many keys {@link #next} will visit, to help decide where to run it. */
    public long keysToVisit(MvccView view) {
        long live = view.index().countLive(KeyRange.of(nextKey, request.rangeEnd()));
        boolean past = readRevision > 0 && readRevision != view.revision();
        boolean countsRest = request.countOnly() || (request.limit() > 0 && chunkPairs >= budget);
        if (countsRest && past) return live;
        if (request.countOnly()) return 1;
        return chunkPairs > 0 ? Math.min(chunkPairs, live) : live;
    }

    /**
     * Always in key order, even if the request has a sort target without a sort order, because the next chunk resumes
     * after the last key.
     */
    private Range chunk() {
        return new Range(
                nextKey,
                request.rangeEnd(),
                chunkPairs,
                readRevision,
                RequestCheck.ORDER_NONE,
                RequestCheck.TARGET_KEY,
                request.serializable(),
                request.keysOnly(),
                request.countOnly(),
                0,
                0,
                0,
                0);
    }

    private Bytes body(RangeRead read) {
        ProtoWriter out = new ProtoWriter((int) read.pairsBytes());
        read.writePairs(out);
        long length = out.length();
        if (length < requestBytesMax / 2) {
            chunkPairs *= 2;
        } else if (length > 2 * requestBytesMax) {
            chunkPairs /= 2;
        }
        chunkPairs = Math.max(1, chunkPairs);
        if (request.limit() > 0) {
            budget -= read.pairsFound();
            chunkPairs = Math.min(chunkPairs, budget);
        }
        nextKey = lastKey(read).append((byte) 0);
        return out.take();
    }

    private static Bytes lastKey(RangeRead read) {
        Bytes last = Bytes.EMPTY;
        Pairs pairs = read.pairs();
        while (pairs != null && pairs.next()) last = pairs.key();
        return last;
    }

    private Bytes lastBody(ViewReads state, RangeRead read) {
        long count = read.count();
        if (!request.countOnly()) count = sent + (read.more() ? rest(state, read) : 0);
        ProtoWriter out = new ProtoWriter((int) read.pairsBytes() + 16);
        read.writePairs(out);
        new ResponseWriter(out).rangeTotals(read.more(), count);
        return out.take();
    }

    /** The number of live keys after those already sent. */
    private long rest(ViewReads state, RangeRead read) {
        KeyRange all = KeyRange.of(request.key(), request.rangeEnd());
        KeyRange rest = new KeyRange(lastKey(read).append((byte) 0), all.to());
        return RangeRead.count(state, rest, readRevision);
    }
}
