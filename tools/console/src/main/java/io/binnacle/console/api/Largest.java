package io.binnacle.console.api;

import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/** Keeps the largest of any number of things. Not thread-safe. */
final class Largest<T> {
    private final int countMax;
    private final Comparator<T> order;
    private final PriorityQueue<T> kept;

    Largest(int countMax, ToLongFunction<T> size) {
        this.countMax = countMax;
        order = Comparator.comparingLong(size);
        kept = new PriorityQueue<>(order);
    }

    /** Adds an element, and returns the one that is evicted, if any. Among equals, the earlier ones stay. */
    @Nullable
    T add(T one) {
        if (kept.size() == countMax && order.compare(one, kept.element()) <= 0) return one;
        kept.add(one);
        return kept.size() > countMax ? kept.remove() : null;
    }

    /** Largest first. */
    List<T> list() {
        return kept.stream().sorted(order.reversed()).toList();
    }
}
