package io.binnacle.mvcc;

import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Stateless validation of requests before they enter the log. All methods are pure and thread-safe; null means the
 * request is valid.
 */
public final class RequestCheck {

    private static final int SORT_ORDER_LAST = 2;
    private static final int SORT_TARGET_LAST = 4;
    static final int ORDER_NONE = 0;
    static final int ORDER_ASCEND = 1;
    static final int ORDER_DESCEND = 2;
    static final int TARGET_KEY = 0;

    private RequestCheck() {}

    /** A range needs a key and a valid sort order and target. */
    public static @Nullable KvRefusal range(Range request) {
        if (request.key().isEmpty()) return KvRefusal.EMPTY_KEY;
        boolean known = request.sortOrder() >= 0
                && request.sortOrder() <= SORT_ORDER_LAST
                && request.sortTarget() >= 0
                && request.sortTarget() <= SORT_TARGET_LAST;
        return known ? null : KvRefusal.INVALID_SORT_OPTION;
    }

    /** A stream must be a valid range in key order, with no revision filters. */
    public static @Nullable KvRefusal rangeStream(Range request) {
        KvRefusal asRange = range(request);
        if (asRange != null) return asRange;
        if (!defaultOrdering(request)) return KvRefusal.STREAM_SORT;
        return request.isFiltered() ? KvRefusal.STREAM_FILTER : null;
    }

    /** Whether the request asks for natural key order, as etcd interprets it. */
    static boolean defaultOrdering(Range request) {
        return request.sortOrder() == ORDER_NONE
                || (request.sortTarget() == TARGET_KEY && request.sortOrder() == ORDER_ASCEND);
    }

    /** Whether the first keys in the index are the ones that the limit lets through. */
    static boolean stopsAtLimit(Range request) {
        return request.limit() > 0 && defaultOrdering(request) && !request.isFiltered();
    }

    /** A put needs a key, and must not supply a value or lease if it asks to keep the old one. */
    public static @Nullable KvRefusal put(Put request) {
        if (request.key().isEmpty()) return KvRefusal.EMPTY_KEY;
        if (request.ignoreValue() && !request.value().isEmpty()) return KvRefusal.VALUE_PROVIDED;
        if (request.ignoreLease() && request.lease() != 0) return KvRefusal.LEASE_PROVIDED;
        return null;
    }

    /** A deletion needs a key. */
    public static @Nullable KvRefusal deleteRange(DeleteRange request) {
        return request.key().isEmpty() ? KvRefusal.EMPTY_KEY : null;
    }

    /**
     * A transaction needs a key in every comparison and operation, must stay within the operation limit, and must not
     * put a key twice.
     *
     * @param opsMax the maximum length of each of the transaction's lists; nested transactions get the remainder
     */
    public static @Nullable KvRefusal txn(Txn request, int opsMax) {
        KvRefusal shape = shape(request, opsMax);
        if (shape != null) return shape;
        return DuplicateKeys.within(request) ? KvRefusal.DUPLICATE_KEY : null;
    }

    /**
     * An operation list being checked, linked to the list to check next. Avoids recursion because clients control the
     * nesting depth.
     */
    private static final class OpenList {
        private final List<Op> ops;
        private final int nestedOpsMax;
        private final @Nullable OpenList then;
        private int next;

        OpenList(List<Op> ops, int nestedOpsMax, @Nullable OpenList then) {
            this.ops = ops;
            this.nestedOpsMax = nestedOpsMax;
            this.then = then;
        }
    }

    private static @Nullable KvRefusal shape(Txn request, int opsMax) {
        KvRefusal refusal = head(request, opsMax);
        @Nullable OpenList open = lists(request, opsMax, null);
        while (refusal == null && open != null) {
            if (open.next == open.ops.size()) {
                open = open.then;
                continue;
            }
            Op op = open.ops.get(open.next++);
            refusal = switch (op) {
                case Range range -> range(range);
                case Put put -> put(put);
                case DeleteRange delete -> deleteRange(delete);
                case Txn txn -> head(txn, open.nestedOpsMax);
                case Op.None unused -> KvRefusal.KEY_NOT_FOUND;
            };
            if (op instanceof Txn txn) open = lists(txn, open.nestedOpsMax, open);
        }
        return refusal;
    }

    private static int entries(Txn request) {
        return Math.max(
                request.compares().size(),
                Math.max(request.success().size(), request.failure().size()));
    }

    /** Validates the transaction itself, excluding nested transactions. */
    private static @Nullable KvRefusal head(Txn request, int opsMax) {
        if (entries(request) > opsMax) return KvRefusal.TOO_MANY_OPS;
        for (Compare compare : request.compares()) {
            if (compare.key().isEmpty()) return KvRefusal.EMPTY_KEY;
        }
        return null;
    }

    private static OpenList lists(Txn request, int opsMax, @Nullable OpenList then) {
        int left = opsMax - entries(request);
        return new OpenList(request.success(), left, new OpenList(request.failure(), left, then));
    }

    /** Whether a transaction cannot change anything, so that it need not enter the log. */
    public static boolean readOnly(Txn request) {
        return allRanges(request.success()) && allRanges(request.failure());
    }

    private static boolean allRanges(List<Op> ops) {
        for (Op op : ops) {
            if (!(op instanceof Range)) return false;
        }
        return true;
    }

    /**
     * Whether a read-only transaction may be served from local state, which requires all its ranges to be serializable.
     * One with no ranges may not: a client that only compares, to check whether it still holds a lock, must not get a
     * stale result.
     */
    public static boolean serializable(Txn request) {
        return !(request.success().isEmpty() && request.failure().isEmpty())
                && allSerializable(request.success())
                && allSerializable(request.failure());
    }

    private static boolean allSerializable(List<Op> ops) {
        for (Op op : ops) {
            if (op instanceof Range range && !range.serializable()) return false;
        }
        return true;
    }
}
