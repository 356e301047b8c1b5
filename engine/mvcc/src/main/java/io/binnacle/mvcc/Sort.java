package io.binnacle.mvcc;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Selects the first pairs of one range in the order that it asks for. Its memory can be told from the index beforehand
 * ({@link #pairsHeld}), so a sort that has begun never fails.
 */
public final class Sort {

    private static final int TARGET_VERSION = 1;
    private static final int TARGET_CREATE = 2;
    private static final int TARGET_MOD = 3;
    static final int TARGET_VALUE = 4;

    /** A candidate's three objects, its slots in two arrays, and its place in the result. Its key is the index's. */
    private static final int PAIR_BYTES = 112;
    /** A sort copies up to this much of a key or value, and reads the rest from the store where it needs it. */
    private static final int START_BYTES_MAX = 256;
    /** The two objects of such a copy. */
    private static final int COPY_BYTES = 40;

    /** {@code start} is that of its value, if the order depends on it and there was memory for it. */
    private record Candidate(
            Bytes key, KeyRevision revision, @Nullable Bytes start) {}

    private final ViewReads state;
    private final Range request;
    private boolean more;

    Sort(ViewReads state, Range request) {
        this.state = state;
        this.request = request;
    }

    /** Whether the index does not give the pairs in the order that the request asks for. */
    static boolean isNeeded(Range request) {
        return !request.countOnly()
                && (request.sortTarget() != RequestCheck.TARGET_KEY
                        || request.sortOrder() == RequestCheck.ORDER_DESCEND);
    }

    /** The most pairs that the sorts of a request hold, whichever branches it takes. Visits no key. */
    public static long pairsHeld(MvccView view, Op request) {
        return sum(request, range -> pairsAtMost(view, range));
    }

    /** Like {@link #pairsHeld}, but visits the keys, and so leaves out those that a revision or a filter excludes. */
    public static long pairsFound(MvccView view, Op request, BooleanSupplier wanted) {
        ViewReads state = new ViewReads(view, wanted);
        return sum(request, range -> pairsFound(state, range));
    }

    private static long sum(Op request, ToLongFunction<Range> pairsOf) {
        if (request instanceof Range range) return isNeeded(range) ? pairsOf.applyAsLong(range) : 0;
        if (!(request instanceof Txn outer)) return 0;
        long pairs = 0;
        Queue<Txn> txns = new ArrayDeque<>(0);
        for (Txn txn = outer; txn != null; txn = txns.poll()) {
            for (List<Op> branch : List.of(txn.success(), txn.failure())) {
                for (Op op : branch) {
                    if (op instanceof Txn nested) txns.add(nested);
                    if (op instanceof Range range) pairs += sum(range, pairsOf);
                }
            }
        }
        return pairs;
    }

    private static long pairsAtMost(MvccView view, Range request) {
        if (request.rangeEnd().isEmpty()) return 1;
        KeyRange range = KeyRange.of(request.key(), request.rangeEnd());
        boolean past = request.revision() > 0 && request.revision() != view.revision();
        long keys = past ? view.index().countWithDeleted(range) : view.index().countLive(range);
        return request.limit() > 0 ? Math.min(request.limit(), keys) : keys;
    }

    private static long pairsFound(ViewReads state, Range request) {
        if (RangeRead.refusal(state, request) != null) return 0;
        Pairs walked = new Pairs.Walked(
                state,
                KeyRange.of(request.key(), request.rangeEnd()),
                request.revision() > 0 ? request.revision() : state.revision(),
                KeyRevision.ALL_SUBS,
                request,
                request.limit() > 0 ? request.limit() : Long.MAX_VALUE);
        long pairs = 0;
        while (walked.next()) pairs++;
        return pairs;
    }

    /** The most pairs that fit into so much memory. A quarter of it is for the copies that save reading them again. */
    public static long pairsMax(long bytesMax) {
        return (bytesMax - copyBytesMax(bytesMax)) / PAIR_BYTES;
    }

    static long copyBytesMax(long bytesMax) {
        return bytesMax / 4;
    }

    /** The memory that a sort of so many pairs may need, if it has enough for all copies. */
    public static long bytes(long pairs) {
        return pairs * (PAIR_BYTES + COPY_BYTES + START_BYTES_MAX);
    }

    /** Whether the limit has left out pairs. */
    boolean more() {
        return more;
    }

    /**
     * Sorts the pairs, holding no more than the request's limit at a time.
     *
     * @param bare whether the response needs only what the index knows of a pair
     */
    Pairs.Sorted of(Pairs.Walked walked, boolean bare) {
        Comparator<Candidate> order = this::compare;
        PriorityQueue<Candidate> lastFirst = new PriorityQueue<>(order.reversed());
        while (walked.next()) {
            Candidate next = candidate(walked);
            if (request.limit() > 0 && lastFirst.size() == request.limit()) {
                more = true;
                if (compare(next, lastFirst.element()) > 0) continue;
                forget(lastFirst.remove());
            }
            lastFirst.add(kept(next));
        }
        Candidate[] found = lastFirst.toArray(Candidate[]::new);
        Arrays.sort(found, order);
        ProtoWriter packed = new ProtoWriter();
        for (Candidate pair : found) {
            forget(pair);
            int keyBytes = pair.key().length(); // counted twice, since the buffer grows by doubling
            boolean withKey = bare && keyBytes <= START_BYTES_MAX && state.copies(2 * keyBytes);
            Pairs.Sorted.pack(packed, withKey ? pair.key() : Bytes.EMPTY, pair.revision());
        }
        return new Pairs.Sorted(packed.take());
    }

    /** The current pair, valid until the next one. Most lose their first comparison, and so are never copied. */
    private Candidate candidate(Pairs walked) {
        if (request.sortTarget() != TARGET_VALUE) return new Candidate(walked.key(), walked.revision(), null);
        Bytes value = value(walked.revision());
        Bytes start = value.slice(0, Math.min(value.length(), START_BYTES_MAX));
        return new Candidate(walked.key(), walked.revision(), start);
    }

    private Candidate kept(Candidate pair) {
        Bytes start = pair.start();
        Bytes copy = start != null && state.copies(COPY_BYTES + start.length()) ? start.compact() : null;
        return new Candidate(pair.key(), pair.revision().copy(), copy);
    }

    private void forget(Candidate pair) {
        if (pair.start() != null) state.copies(-COPY_BYTES - pair.start().length());
    }

    private Bytes value(KeyRevision revision) {
        return KeyValue.value(state.load(revision));
    }

    private int compareValues(Candidate one, Candidate other) {
        if (one.start() != null && other.start() != null) {
            int order = one.start().compareTo(other.start());
            if (order != 0 || one.start().length() < START_BYTES_MAX) return order;
        }
        state.visited(); // lets other work run, since millions of these may follow the walk
        return value(one.revision()).compareTo(value(other.revision()));
    }

    /** The requested order, with ties broken by key. */
    private int compare(Candidate one, Candidate other) {
        int order = switch (request.sortTarget()) {
            case TARGET_VERSION ->
                Long.compare(one.revision().version(), other.revision().version());
            case TARGET_CREATE ->
                Long.compare(one.revision().create(), other.revision().create());
            case TARGET_MOD ->
                Long.compare(one.revision().main(), other.revision().main());
            case TARGET_VALUE -> compareValues(one, other);
            default -> one.key().compareTo(other.key());
        };
        if (order == 0) return one.key().compareTo(other.key());
        return request.sortOrder() == RequestCheck.ORDER_DESCEND ? -order : order;
    }
}
