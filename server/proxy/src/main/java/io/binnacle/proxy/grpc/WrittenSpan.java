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
 * @param key the only one, or the first
 * @param rangeEnd as in requests: empty for one key, a zero byte for all from the first on
 * @param leased whether the key may go with a lease later on, without another request
 */
record WrittenSpan(Bytes key, Bytes rangeEnd, boolean leased) {

    /** What a request writes in one case or another, each once. */
    static Set<WrittenSpan> of(Op request) {
        Set<WrittenSpan> spans = new LinkedHashSet<>();
        ArrayDeque<Op> left = new ArrayDeque<>(); // transactions nest deeper than a stack is
        left.add(request);
        for (Op op = left.poll(); op != null; op = left.poll()) {
            switch (op) {
                case Put put -> spans.add(new WrittenSpan(put.key(), Bytes.EMPTY, put.lease() != 0));
                case DeleteRange deletion -> spans.add(new WrittenSpan(deletion.key(), deletion.rangeEnd(), false));
                case Txn txn -> {
                    left.addAll(txn.success());
                    left.addAll(txn.failure());
                }
                case Range _, Op.None _ -> {}
            }
        }
        return spans;
    }

    boolean isOneKey() {
        return rangeEnd.isEmpty();
    }
}
