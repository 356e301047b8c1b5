package io.binnacle.bolt;

import io.binnacle.io.PageSource;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * The pages that were checked in the current {@linkplain PageSource#period period} of a mapping. A lost update only
 * costs another check. Thread-safe, but only the writer may call {@link #reserve}.
 */
final class RecentChecks {

    /** One word for 32 pages: a period, then a bit for each page. */
    private volatile AtomicLongArray words = new AtomicLongArray(0);

    boolean has(long id, int period) {
        AtomicLongArray all = words;
        if (period == PageSource.COPIES || wordOf(id) >= all.length()) return false;
        long word = all.get(wordOf(id));
        return (int) (word >>> Integer.SIZE) == period && (word & bitOf(id)) != 0;
    }

    void add(long id, int period) {
        AtomicLongArray all = words;
        if (period == PageSource.COPIES || wordOf(id) >= all.length()) return;
        long word = all.get(wordOf(id));
        long kept = (int) (word >>> Integer.SIZE) == period ? word : (long) period << Integer.SIZE;
        var unused = all.compareAndSet(wordOf(id), word, kept | bitOf(id));
    }

    void remove(long id, long count) {
        AtomicLongArray all = words;
        for (long page = id; page < id + count && wordOf(page) < all.length(); page++) {
            all.getAndAccumulate(wordOf(page), ~bitOf(page), (word, mask) -> word & mask);
        }
    }

    /** Makes room for the pages below {@code hwm}. */
    void reserve(long hwm) {
        int needed = wordOf(hwm) + 1;
        if (needed > words.length()) words = new AtomicLongArray(2 * needed);
    }

    private static int wordOf(long id) {
        return (int) (id / Integer.SIZE);
    }

    private static long bitOf(long id) {
        return 1L << (id % Integer.SIZE);
    }
}
