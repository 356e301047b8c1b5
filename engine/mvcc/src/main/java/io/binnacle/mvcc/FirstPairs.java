package io.binnacle.mvcc;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * Selects the first N pairs in a given order from any number of pairs, holding at most N at a time. Used for a single
 * read.
 */
final class FirstPairs {

    /** Approximate overhead per pair in addition to key and value: five objects and their slots in two lists. */
    private static final int PAIR_BYTES = 128;

    private final Comparator<Candidate> order;
    private final long pairsMax;
    private final SortMemory.Share memory;
    private final PriorityQueue<Candidate> lastFirst;
    private boolean more;

    /** A pair that may be selected. {@code value} is its value's start if the order depends on that. */
    record Candidate(Bytes key, KeyRevision revision, Bytes value) {
        private long bytes() {
            return (long) PAIR_BYTES + key.length() + value.length();
        }
    }

    /** {@code order} must have no ties; {@code pairsMax} must be at least 1. */
    FirstPairs(Comparator<Candidate> order, long pairsMax, SortMemory.Share memory) {
        this.order = order;
        this.pairsMax = pairsMax;
        this.memory = memory;
        this.lastFirst = new PriorityQueue<>(order.reversed());
    }

    /** Considers another pair; returns false if there is not enough memory to hold it. */
    boolean add(Candidate pair) {
        if (lastFirst.size() == pairsMax) {
            more = true;
            if (order.compare(pair, lastFirst.element()) > 0) return true;
            memory.add(-lastFirst.remove().bytes());
        }
        lastFirst.add(pair);
        return memory.add(pair.bytes());
    }

    /** Whether there were more pairs than the limit. */
    boolean more() {
        return more;
    }

    /** Returns the selected pairs in order and releases the memory held for their values. */
    List<Pairs.Item> inOrder() {
        List<Candidate> found = new ArrayList<>(lastFirst);
        lastFirst.clear();
        found.sort(order);
        List<Pairs.Item> items = new ArrayList<>(found.size());
        for (Candidate pair : found) {
            items.add(new Pairs.Item(pair.key(), pair.revision()));
            memory.add(-pair.value().length());
        }
        memory.trim();
        return items;
    }
}
