package io.binnacle.mvcc.index;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * The keys {@code from <= key < to}; empty if {@code to <= from}.
 *
 * @param to null for no upper bound
 */
public record KeyRange(Bytes from, @Nullable Bytes to) {

    /** All possible keys, including the empty key. */
    public static final KeyRange ALL = new KeyRange(Bytes.EMPTY, null);

    /**
     * The range specified by a request: an empty end means just the key, and a single zero byte means all keys from
     * that key onwards.
     */
    public static KeyRange of(Bytes key, Bytes rangeEnd) {
        if (rangeEnd.isEmpty()) return point(key);
        if (rangeEnd.length() == 1 && rangeEnd.at(0) == 0) return new KeyRange(key, null);
        return new KeyRange(key, rangeEnd);
    }

    public static KeyRange point(Bytes key) {
        return new KeyRange(key, key.append((byte) 0));
    }

    public boolean isEmpty() {
        return to != null && to.compareTo(from) <= 0;
    }

    public boolean contains(Bytes key) {
        return key.compareTo(from) >= 0 && (to == null || key.compareTo(to) < 0);
    }
}
