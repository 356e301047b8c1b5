package io.binnacle.proxy.grpc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * Keys that a request may write.
 *
 * @param key the single key, or the start of the range
 * @param rangeEnd as in requests: empty for a single key, a zero byte for no upper bound
 * @param leased whether lease expiry may later delete the key without another request
 */
record WrittenSpan(Bytes key, Bytes rangeEnd, boolean leased) {

    /** The distinct spans that a request writes in any of its branches. */
    static Set<WrittenSpan> of(Op request) {
        Set<WrittenSpan> spans = new LinkedHashSet<>();
        ArrayDeque<Op> left = new ArrayDeque<>(); // iterative: deep nesting would overflow the stack
        left.add(request);
        for (Op op = left.poll(); op != null; op = left.poll()) {
            switch (op) {
                case Put put -> spans.add(new WrittenSpan(put.key(), Bytes.EMPTY, put.lease() != 0));
                case DeleteRange deletion -> spans.add(new WrittenSpan(deletion.key(), deletion.rangeEnd(), false));
                case Txn txn -> {
                    left.addAll(txn.success());
                    left.addAll(txn.failure());
                }
                case Range unused -> {}
                case Op.None unused -> {}
            }
        }
        return spans;
    }

    boolean isOneKey() {
        return rangeEnd.isEmpty();
    }
}
