package io.binnacle.mvcc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** The ranges whose previous values a write asks for. Both branches of a transaction count. */
public record PreviousValues(List<KeyRange> ranges) {
    private static final int SAMPLES_MAX = 16;

    public static PreviousValues of(Op write) {
        List<KeyRange> ranges = new ArrayList<>(0);
        Queue<Txn> nested = new ArrayDeque<>(0);
        add(write, ranges, nested);
        for (Txn txn = nested.poll(); txn != null; txn = nested.poll()) {
            for (Op op : txn.success()) add(op, ranges, nested);
            for (Op op : txn.failure()) add(op, ranges, nested);
        }
        return new PreviousValues(ranges);
    }

    private static void add(Op op, List<KeyRange> ranges, Queue<Txn> nested) {
        if (op instanceof Put put && put.prevKv()) ranges.add(KeyRange.of(put.key(), Bytes.EMPTY));
        if (op instanceof DeleteRange delete && delete.prevKv()) {
            ranges.add(KeyRange.of(delete.key(), delete.rangeEnd()));
        }
        if (op instanceof Txn txn) nested.add(txn);
    }

    /** Their size, judged by those of the first few that are in memory. The caller must hold the view. */
    public long estimateBytes(MvccView view) {
        ViewReads reads = new ViewReads(view);
        long keys = 0;
        long sampledBytes = 0;
        int samples = 0;
        int looks = 0;
        for (KeyRange range : ranges) {
            keys += view.index().countLive(range);
            IndexCursor cursor = view.index().cursor(range, view.revision());
            for (; looks < SAMPLES_MAX && cursor.next(); looks++) {
                KeyRevision each = cursor.revision();
                if (view.backend().isCold() && !view.backend().isCached(each.main(), each.sub())) continue;
                sampledBytes += reads.load(each).length();
                samples++;
            }
        }
        return samples == 0 ? 0 : sampledBytes / samples * keys;
    }
}
