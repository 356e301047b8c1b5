package io.binnacle.mvcc;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Finds the first pairs in some order among any number, and holds no more of them than that. For one read. */
final class FirstPairs {

    /** About what a pair takes besides its key and its value: five objects and their places in two lists. */
    private static final int PAIR_BYTES = 128;

    private final Comparator<Candidate> order;
    private final long pairsMax;
    private final SortMemory.Share memory;
    private final PriorityQueue<Candidate> lastFirst;
    private boolean more;

    /** A pair that may be among them; {@code value} is empty where it does not matter for the order. */
    record Candidate(Bytes key, KeyRevision revision, Bytes value) {
        private long bytes() {
            return (long) PAIR_BYTES + key.length() + value.length();
        }
    }

    /** {@code order} leaves no two pairs equal; {@code pairsMax} is at least 1. */
    FirstPairs(Comparator<Candidate> order, long pairsMax, SortMemory.Share memory) {
        this.order = order;
        this.pairsMax = pairsMax;
        this.memory = memory;
        this.lastFirst = new PriorityQueue<>(order.reversed());
    }

    /** Looks at one more pair; false if there is no memory to hold it. */
    boolean add(Candidate pair) {
        if (lastFirst.size() == pairsMax) {
            more = true;
            if (order.compare(pair, lastFirst.element()) > 0) return true;
            memory.add(-lastFirst.remove().bytes());
        }
        lastFirst.add(pair);
        return memory.add(pair.bytes());
    }

    /** Whether there were more pairs than it was to find. */
    boolean more() {
        return more;
    }

    /** What was found, in order; the memory of the values is given back. */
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
