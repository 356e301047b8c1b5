package io.binnacle.mvcc;

import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.backend.BackendView;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;

/**
 * A value is cold if it is not in the page cache, so that reading it waits for the disk. This finds the cold values
 * that a request may read, among its first {@value #KEYS_MAX} keys, without waiting itself. Both branches of a
 * transaction count. For a write, these are only the values that applying it needs. The caller must hold the view
 * throughout.
 */
public final class ColdValues {
    /** Looking at this many takes about a millisecond. */
    public static final int KEYS_MAX = 512;

    /** In place of a revision: that of the view. */
    private static final long LATEST = 0;

    private final MvccView view;
    private final BackendView.RevisionReader reader;
    private final List<Value> found = new ArrayList<>();
    private final boolean writes;
    private int keysLeft = KEYS_MAX;

    private record Value(Bytes key, KeyRevision revision) {}

    public ColdValues(MvccView view, Op request) {
        this.view = view;
        this.reader = view.backend().revisions();
        this.writes = request instanceof Txn txn && !RequestCheck.readOnly(txn);
        Queue<Op> ops = new ArrayDeque<>(List.of(request));
        while (!ops.isEmpty()) add(ops.remove(), ops);
    }

    public boolean isEmpty() {
        return found.isEmpty();
    }

    /** Brings them into memory, which waits for the disk. Returns false if they were no longer wanted. */
    public boolean load(BooleanSupplier wanted) {
        ViewReads reads = new ViewReads(view);
        for (Value each : found) {
            if (!wanted.getAsBoolean()) return false;
            try {
                reads.load(each.revision());
            } catch (RuntimeException failed) {
                throw UnreadableValue.ifDamage(each.key(), failed);
            }
        }
        return true;
    }

    private void add(Op op, Queue<Op> nested) {
        switch (op) {
            case Range range -> {
                boolean compacted = range.revision() > 0 && range.revision() < view.compactRevision();
                if (writes || range.countOnly() || range.keysOnly() || compacted) return;
                long limit = RequestCheck.stopsAtLimit(range) ? range.limit() : KEYS_MAX;
                add(range.key(), range.rangeEnd(), range.revision(), limit, true);
            }
            case Put put -> addKey(put.key(), put.ignoreValue() || put.ignoreLease());
            case DeleteRange delete -> add(delete.key(), delete.rangeEnd(), LATEST, KEYS_MAX, false);
            case Txn txn -> {
                for (Compare each : txn.compares()) {
                    add(each.key(), each.rangeEnd(), LATEST, KEYS_MAX, each.target() == CompareCheck.VALUE);
                }
                nested.addAll(txn.success());
                nested.addAll(txn.failure());
            }
            case Op.None unused -> {}
        }
    }

    private void addKey(Bytes key, boolean value) {
        add(key, Bytes.EMPTY, LATEST, /* limit= */ 1, value);
    }

    /** Without {@code values}, only keys with a lease count, since the index does not say which lease they have. */
    private void add(Bytes key, Bytes end, long revision, long limit, boolean values) {
        IndexCursor keys = view.index().cursor(KeyRange.of(key, end), revision > 0 ? revision : view.revision());
        for (long left = limit; left > 0 && keysLeft > 0 && keys.next(); left--, keysLeft--) {
            KeyRevision each = keys.revision();
            if ((values || each.leased()) && !reader.isCached(each.main(), each.sub())) {
                found.add(new Value(keys.key(), each.copy()));
            }
        }
    }
}
