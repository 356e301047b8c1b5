package io.binnacle.proxy.grpc;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches read responses for clients that accept stale data. Writes through this proxy invalidate entries; other writes
 * become visible within {@link #AGE_NANOS_MAX}. Thread-safe.
 */
public final class RangeCache {

    static final int ENTRIES_MAX = 2048;
    static final long AGE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);
    private static final int REPLY_BYTES_MAX = 1 << 20;

    private record Entry(Bytes reply, long sinceNanos) {}

    private final long bytesMax;
    private final LongSupplier clock;
    private final LongAdder hits = new LongAdder();
    private final LongAdder misses = new LongAdder();
    // Guarded by this.
    // least recently used first
    private final Map<Range, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Bytes, Set<Range>> points = new HashMap<>(); // single-key reads, by key
    private final Set<Range> spans = new HashSet<>(); // range reads
    private long bytes;
    private long writes;

    RangeCache(long bytesMax, LongSupplier clock) {
        this.bytesMax = bytesMax;
        this.clock = clock;
    }

    /** The cache key for a read, which ignores the serializable flag. */
    private static Range named(Range read) {
        return read.with(read.key(), read.rangeEnd(), read.revision(), true);
    }

    /** The cached response to a read, if any. */
    synchronized @Nullable Bytes get(Range read) {
        Range name = named(read);
        Entry entry = entries.get(name);
        if (entry != null && clock.getAsLong() - entry.sinceNanos > AGE_NANOS_MAX) {
            remove(name);
            entry = null;
        }
        (entry == null ? misses : hits).increment();
        return entry == null ? null : entry.reply;
    }

    /** The number of writes so far. Call before making a read whose response will be passed to {@link #put}. */
    synchronized long writes() {
        return writes;
    }

    /** Caches a response, unless there has since been a write that it may not reflect. */
    synchronized void put(Range read, Bytes reply, long writesBefore) {
        if (writes != writesBefore || reply.length() > REPLY_BYTES_MAX) return;
        Range name = named(read);
        remove(name);
        entries.put(name, new Entry(reply, clock.getAsLong()));
        bytes += heapBytes(name, reply);
        if (name.rangeEnd().isEmpty()) {
            points.computeIfAbsent(name.key(), key -> new HashSet<>()).add(name);
        } else {
            spans.add(name);
        }
        while (entries.size() > ENTRIES_MAX || bytes > bytesMax) {
            Iterator<Range> eldest = entries.keySet().iterator();
            remove(eldest.next());
        }
    }

    private static long heapBytes(Range name, Bytes reply) {
        return HeapShares.arrayBytes(name.key().length() + name.rangeEnd().length())
                + HeapShares.arrayBytes(reply.length());
    }

    private void remove(Range name) {
        Entry entry = entries.remove(name);
        if (entry == null) return;
        bytes -= heapBytes(name, entry.reply);
        if (!name.rangeEnd().isEmpty()) {
            spans.remove(name);
            return;
        }
        Set<Range> same = points.get(name.key());
        if (same == null) return;
        same.remove(name);
        if (same.isEmpty()) points.remove(name.key());
    }

    /**
     * Invalidates reads of keys that may have been written. {@code rangeEnd} is as in requests: empty for a single key,
     * a zero byte for no upper bound.
     */
    synchronized void written(Bytes key, Bytes rangeEnd) {
        writes++;
        List<Range> stale = new ArrayList<>();
        if (rangeEnd.isEmpty()) {
            stale.addAll(points.getOrDefault(key, Set.of()));
        } else {
            points.forEach((point, reads) -> {
                if (isWithin(point, key, rangeEnd)) stale.addAll(reads);
            });
        }
        for (Range span : spans) {
            boolean meets = isWithin(key, span.key(), span.rangeEnd())
                    || (!rangeEnd.isEmpty() && isWithin(span.key(), key, rangeEnd));
            if (meets) stale.add(span);
        }
        stale.forEach(this::remove);
    }

    private static boolean isWithin(Bytes key, Bytes from, Bytes end) {
        return key.compareTo(from) >= 0 && (end.equals(Range.OPEN_END) || key.compareTo(end) < 0);
    }

    synchronized void clear() {
        writes++;
        entries.clear();
        points.clear();
        spans.clear();
        bytes = 0;
    }

    public synchronized int size() {
        return entries.size();
    }

    public long hits() {
        return hits.sum();
    }

    public long misses() {
        return misses.sum();
    }
}
