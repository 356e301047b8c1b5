package io.binnacle.mvcc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The ranges whose values a request asks for. Both branches of a transaction count. */
public record ReturnedValues(List<KeyRange> ranges) {
    private static final int SAMPLES_MAX = 512;
    private static final ReturnedValues NONE = new ReturnedValues(List.of());

    /** The previous values that a write asks for. */
    public static ReturnedValues previousOf(Op write) {
        return collect(write, op -> switch (op) {
            case Put put when put.prevKv() -> KeyRange.of(put.key(), Bytes.EMPTY);
            case DeleteRange delete when delete.prevKv() -> KeyRange.of(delete.key(), delete.rangeEnd());
            default -> null;
        });
    }

    /** The values that a read asks for, whatever its limits and revisions. */
    public static ReturnedValues readBy(Op read) {
        return collect(
                read,
                op -> op instanceof Range range && !range.countOnly() && !range.keysOnly()
                        ? KeyRange.of(range.key(), range.rangeEnd())
                        : null);
    }

    /** Runs for every write, so it allocates nothing for one that asks for no value and nests no transaction. */
    private static ReturnedValues collect(Op request, Function<Op, @Nullable KeyRange> asked) {
        boolean plain = request instanceof Txn txn
                ? isPlain(txn.success(), asked) && isPlain(txn.failure(), asked)
                : asked.apply(request) == null;
        if (plain) return NONE;
        List<KeyRange> ranges = new ArrayList<>(0);
        Queue<Op> nested = new ArrayDeque<>(0);
        for (Op op = request; op != null; op = nested.poll()) {
            KeyRange range = asked.apply(op);
            if (range != null) ranges.add(range);
            if (op instanceof Txn txn) {
                nested.addAll(txn.success());
                nested.addAll(txn.failure());
            }
        }
        return new ReturnedValues(ranges);
    }

    private static boolean isPlain(List<Op> branch, Function<Op, @Nullable KeyRange> asked) {
        for (int at = 0; at < branch.size(); at++) {
            if (branch.get(at) instanceof Txn || asked.apply(branch.get(at)) != null) return false;
        }
        return true;
    }

    /** Their present size, judged by the first few hundred. Reads only the index. */
    public long estimateBytes(MvccView view) {
        long keys = 0;
        long sampledBytes = 0;
        int samples = 0;
        for (KeyRange range : ranges) {
            keys += view.index().countLive(range);
            IndexCursor cursor = view.index().cursor(range, view.revision());
            for (; samples < SAMPLES_MAX && cursor.next(); samples++)
                sampledBytes += cursor.revision().length();
        }
        return samples == 0 ? 0 : sampledBytes / samples * keys;
    }
}
