package io.binnacle.member.state.commands;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A union of key intervals, merged where they overlap or touch, for testing whether another interval is fully covered.
 * Immutable.
 */
final class KeyIntervals {

    /** A half-open interval; a null end means unbounded. */
    private record Interval(Bytes from, @Nullable Bytes to) {

        /**
         * Interprets etcd's key and range end: an empty end means just the key, and a single zero byte means all keys
         * from that key onwards.
         */
        static Interval of(Bytes key, Bytes end) {
            if (end.isEmpty()) return new Interval(key, key.append((byte) 0));
            if (end.length() == 1 && end.at(0) == 0) return new Interval(key, null);
            return new Interval(key, end);
        }

        boolean isEmpty() {
            return to != null && to.compareTo(from) <= 0;
        }
    }

    private final Interval[] merged; // ascending, disjoint, not touching

    private KeyIntervals(Interval[] merged) {
        this.merged = merged;
    }

    /**
     * Whether the interval lies within these unions together. As in etcd, an interval that ends at or before its key is
     * treated as that single key.
     */
    static boolean cover(List<KeyIntervals> unions, Bytes key, Bytes end) {
        Interval asked = Interval.of(key, end);
        if (asked.isEmpty()) asked = Interval.of(key, Bytes.EMPTY);
        Bytes uncovered = key;
        // Goes round until no union holds the first key that is still uncovered. Each hit passes an interval for good.
        for (int at = 0, misses = 0; misses < unions.size(); at = (at + 1) % unions.size()) {
            Interval held = unions.get(at).holding(uncovered);
            if (held == null) {
                misses++;
                continue;
            }
            if (held.to() == null || (asked.to() != null && asked.to().compareTo(held.to()) <= 0)) return true;
            uncovered = held.to();
            misses = 0;
        }
        return false;
    }

    private @Nullable Interval holding(Bytes key) {
        int low = 0;
        int high = merged.length - 1;
        while (low < high) { // the last interval that begins at or before the key
            int middle = (low + high + 1) >>> 1;
            if (merged[middle].from().compareTo(key) <= 0) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        if (merged.length == 0 || merged[low].from().compareTo(key) > 0) return null;
        Bytes limit = merged[low].to();
        return limit == null || key.compareTo(limit) < 0 ? merged[low] : null;
    }

    int size() {
        return merged.length;
    }

    /** Collects intervals in any order. */
    static final class Builder {

        private final List<Interval> intervals = new ArrayList<>();

        void add(Bytes key, Bytes end) {
            Interval interval = Interval.of(key, end);
            if (!interval.isEmpty()) intervals.add(interval);
        }

        KeyIntervals build() {
            intervals.sort(Comparator.comparing(Interval::from));
            List<Interval> merged = new ArrayList<>();
            for (Interval next : intervals) {
                Interval last = merged.isEmpty() ? null : merged.getLast();
                if (last == null || (last.to() != null && last.to().compareTo(next.from()) < 0)) {
                    merged.add(next);
                } else if (last.to() != null && (next.to() == null || next.to().compareTo(last.to()) > 0)) {
                    merged.set(merged.size() - 1, new Interval(last.from(), next.to()));
                }
            }
            return new KeyIntervals(merged.toArray(Interval[]::new));
        }
    }
}
