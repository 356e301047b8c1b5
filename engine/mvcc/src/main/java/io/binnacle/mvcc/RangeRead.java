package io.binnacle.mvcc;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.ResponseWriter;
import io.binnacle.api.kv.ResponseWriter.Kind;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import org.jspecify.annotations.Nullable;

/**
 * One range request against one state. The first pass uses only the index to determine the response's pairs and size;
 * the second pass writes them. Not thread-safe.
 */
final class RangeRead {

    /** In place of a number of live keys: the read has to count them. */
    static final long UNCOUNTED = -1;

    private final ViewReads state;
    private final Kind kind;
    private final Range request;
    private final KeyRange keys;
    private final long bytesMax;
    private final long at;
    private final int lastSub;
    private final long liveKeys;
    private final boolean bare;
    private @Nullable Pairs pairs;
    private boolean more;
    private long count;
    private long pairsBytes;
    private long pairsFound;

    private RangeRead(ViewReads state, Kind kind, Range request, int lastSub, long liveKeys, long bytesMax) {
        this.state = state;
        this.kind = kind;
        this.lastSub = lastSub;
        this.liveKeys = liveKeys;
        this.request = request;
        this.keys = KeyRange.of(request.key(), request.rangeEnd());
        this.bytesMax = bytesMax;
        this.at = request.revision() <= 0 ? state.revision() : request.revision();
        this.bare = request.keysOnly() && request.sortTarget() != Sort.TARGET_VALUE;
    }

    /** Validates the revision, checking for a future revision before a compacted one. */
    static @Nullable KvRefusal refusal(ReadState state, Range request) {
        if (request.revision() > state.revision()) return KvRefusal.FUTURE_REVISION;
        if (request.revision() > 0 && request.revision() < state.compactRevision()) return KvRefusal.COMPACTED;
        return null;
    }

    /** Validates the revision inside a transaction, where a negative revision does not mean the current one. */
    static @Nullable KvRefusal refusalInTxn(ReadState state, Range request) {
        if (request.revision() == 0) return null;
        if (request.revision() > state.revision()) return KvRefusal.FUTURE_REVISION;
        return request.revision() < state.compactRevision() ? KvRefusal.COMPACTED : null;
    }

    /** Computes the result. The revision must already have been validated. */
    static RangeRead of(ViewReads state, Range request) {
        return of(state, Kind.RANGE, request, KeyRevision.ALL_SUBS, UNCOUNTED);
    }

    /**
     * Computes what a write has read.
     *
     * @param kind the response that lists the pairs
     * @param lastSub the last change of the request's revision that is visible
     * @param liveKeys the keys in the range at that point; may be {@link #UNCOUNTED} if all changes are visible
     */
    static RangeRead of(ViewReads state, Kind kind, Range request, int lastSub, long liveKeys) {
        RangeRead read = new RangeRead(state, kind, request, lastSub, liveKeys, Long.MAX_VALUE);
        read.find(true);
        return read;
    }

    /**
     * Like {@link #of} for unsorted reads, but does not count keys beyond the limit. Also stops at the first pair that
     * reaches the byte limit.
     */
    static RangeRead piece(ViewReads state, Range request, long bytesMax) {
        RangeRead read = new RangeRead(state, Kind.RANGE, request, KeyRevision.ALL_SUBS, UNCOUNTED, bytesMax);
        read.find(false);
        return read;
    }

    private void find(boolean counted) {
        if (request.countOnly()) {
            count = countAll();
            return;
        }
        boolean sorted = Sort.isNeeded(request);
        if (sorted) {
            findSorted();
        } else {
            findInKeyOrder();
        }
        boolean all = !more && !request.isFiltered() && !sorted;
        if (all) {
            count = pairsFound;
        } else if (counted) {
            count = countAll();
        }
    }

    private long countAll() {
        return liveKeys == UNCOUNTED ? count(state, keys, at) : liveKeys;
    }

    /**
     * Counts the live keys in a range at a revision: directly for the latest revision, otherwise by visiting them all.
     */
    static long count(ReadState state, KeyRange keys, long at) {
        if (at == state.revision()) return state.index().countLive(keys);
        IndexCursor cursor = state.index().cursor(keys, at);
        long count = 0;
        while (cursor.next() && state.visited()) count++;
        return count;
    }

    private void findInKeyOrder() {
        long pairsMax = request.limit() > 0 ? request.limit() : Long.MAX_VALUE;
        Pairs.Walked walked = walk(pairsMax);
        measure(walked);
        boolean cut = pairsFound == pairsMax || pairsBytes >= bytesMax;
        more = cut && walked.more();
        pairs = more ? walk(pairsFound) : walked;
    }

    private Pairs.Walked walk(long pairsMax) {
        return new Pairs.Walked(state, keys, at, lastSub, request, pairsMax);
    }

    private void findSorted() {
        boolean fetchAll = !RequestCheck.defaultOrdering(request) || request.isFiltered();
        long limit = request.limit();
        // With no sort order specified, etcd sorts only the keys it would have returned unsorted, plus one.
        long fetchMax = fetchAll || limit <= 0 || limit == Long.MAX_VALUE ? Long.MAX_VALUE : limit + 1;
        Sort sort = new Sort(state, request);
        pairs = sort.of(walk(fetchMax), bare);
        more = sort.more();
        measure(pairs);
    }

    private void measure(Pairs found) {
        while (pairsBytes < bytesMax && found.next()) {
            pairsFound++;
            pairsBytes += ResponseWriter.pairLength(recordLength(found));
        }
    }

    private int recordLength(Pairs found) {
        if (bare) return bareRecord(found).encodedLength();
        return request.keysOnly() ? record(found).length() : found.revision().length();
    }

    /** The pair's record as it appears in the response. */
    Bytes record(Pairs found) {
        if (bare) return bareRecord(found).encoded();
        try {
            Bytes record = state.load(found.revision());
            return request.keysOnly() ? withoutValue(record) : record;
        } catch (RuntimeException failed) {
            throw UnreadableValue.ifDamage(found.key(), failed);
        }
    }

    private static Bytes withoutValue(Bytes record) {
        KeyValue full = KeyValue.decode(record);
        return new KeyValue(
                        full.key(),
                        full.createRevision(),
                        full.modRevision(),
                        full.version(),
                        Bytes.EMPTY,
                        full.lease())
                .encoded();
    }

    /** Keys-only results come from the index, which does not store the lease. */
    private KeyValue bareRecord(Pairs found) {
        KeyRevision revision = found.revision();
        Bytes key =
                found.key().isEmpty() ? KeyValue.decode(state.load(revision)).key() : found.key();
        return new KeyValue(key, revision.create(), revision.main(), revision.version(), Bytes.EMPTY, 0);
    }

    /** Whether the second pass would give the same result on a newer view. */
    boolean readableIn(MvccView newer) {
        return newer.compactRevision() <= oldestRevision(at, lastSub);
    }

    /** The oldest revision that a read needs. In the middle of a transaction, that is the one before it. */
    static long oldestRevision(long at, int lastSub) {
        return lastSub == KeyRevision.ALL_SUBS ? at : at - 1;
    }

    Kind kind() {
        return kind;
    }

    /** The heap that the order of its pairs takes. */
    int sortedBytes() {
        return pairs instanceof Pairs.Sorted sorted ? sorted.heapBytes() : 0;
    }

    /** The pairs, positioned before the first; null for a count-only request. */
    @Nullable
    Pairs pairs() {
        if (pairs != null) pairs.rewind();
        return pairs;
    }

    /** Whether the limit truncated the response. */
    boolean more() {
        return more;
    }

    /**
     * The number of live keys in the range. If keys beyond the limit are not counted, this is valid only if the
     * response was not truncated.
     */
    long count() {
        return count;
    }

    /** The number of pairs in the response. */
    long pairsFound() {
        return pairsFound;
    }

    /** The encoded size of the pairs' fields in bytes. */
    long pairsBytes() {
        return pairsBytes;
    }

    /** The size of the whole body in bytes. */
    long bodyBytes() {
        return pairsBytes + (kind == Kind.RANGE ? ResponseWriter.rangeTotalsLength(more, count) : 0);
    }

    /** Writes the pairs' fields. */
    void writePairs(ProtoWriter out) {
        Pairs found = pairs();
        if (found == null) return;
        ResponseWriter writer = new ResponseWriter(out);
        while (found.next()) writer.pair(kind, record(found));
    }

    /** Writes the whole body. */
    void write(ProtoWriter out) {
        writePairs(out);
        writeTotals(out);
    }

    /** Writes the fields after the pairs. Previous pairs have none. */
    void writeTotals(ProtoWriter out) {
        if (kind == Kind.RANGE) new ResponseWriter(out).rangeTotals(more, count);
    }
}
