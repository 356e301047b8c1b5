package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys this proxy holds exclusive write access to, with their cached values. A caller obtains an entry before
 * querying the cluster and passes it back with the response. Every change replaces the entry, so a stale response is
 * never cached. Thread-safe.
 */
final class HeldKeys {

    static final int KEYS_MAX = 1 << 14;
    static final long BYTES_MAX = HeapShares.PROCESS.cacheBytes();
    /** How long to wait before reacquiring a contended key. */
    static final long REST_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int REPLY_BYTES_MAX = 1 << 20;

    /** Compared by identity. */
    static final class Entry {
        private final long created; // revision at which the key was acquired, 0 if not held
        private final int writes; // local writes in flight
        private final @Nullable Bytes reply; // cached response to a plain read, if any
        private final long restsUntil; // end of the backoff, if neither held nor being acquired

        private Entry(long created, int writes, @Nullable Bytes reply, long restsUntil) {
            this.created = created;
            this.writes = writes;
            this.reply = reply;
            this.restsUntil = restsUntil;
        }

        /** Whether the key has yet to be acquired. */
        boolean isNew() {
            return created == 0;
        }

        long created() {
            return created;
        }

        private long heapBytes(Bytes key) {
            return HeapShares.arrayBytes(key.length()) + (reply == null ? 0 : HeapShares.arrayBytes(reply.length()));
        }
    }

    private static final long ASKED_FOR = Long.MIN_VALUE;

    private final LongSupplier clock;
    // Guarded by this. Entries are ordered least recently used first.
    private final Map<Bytes, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** {@code clock} supplies monotonic nanoseconds from an arbitrary origin. */
    HeldKeys(LongSupplier clock) {
        this.clock = clock;
    }

    private void put(Bytes key, Entry entry) {
        Entry before = entries.put(key, entry);
        bytes += entry.heapBytes(key) - (before == null ? 0 : before.heapBytes(key));
    }

    /** The cached response to a plain read; null if the cluster must be queried. */
    synchronized @Nullable Bytes reply(Bytes key) {
        Entry entry = entries.get(key);
        return entry == null ? null : entry.reply;
    }

    /** Call before reading a key from the cluster. Returns its entry, or null if the response will not be cached. */
    synchronized @Nullable Entry ask(Bytes key) {
        Entry entry = entries.get(key);
        if (entry == null
                || (entry.isNew() && entry.restsUntil != ASKED_FOR && clock.getAsLong() - entry.restsUntil > 0)) {
            Entry asked = new Entry(0, 0, null, ASKED_FOR);
            put(key, asked);
            return asked;
        }
        return entry.isNew() || entry.writes > 0 ? null : entry;
    }

    /**
     * Caches the response unless the entry has changed since. {@code created} is the revision at which the key was
     * acquired.
     */
    synchronized void keep(Bytes key, Entry asked, long created, Bytes reply) {
        if (entries.get(key) == asked) {
            put(key, new Entry(created, 0, reply.length() > REPLY_BYTES_MAX ? null : reply, 0));
        }
    }

    /** Starts a single-key write. Returns the revision at which the key was acquired, or 0 if it is not held. */
    synchronized long beginWrite(Bytes key) {
        Entry entry = entries.get(key);
        if (entry == null || entry.isNew()) return 0;
        put(key, new Entry(entry.created, entry.writes + 1, null, 0));
        return entry.created;
    }

    /** Ends a write started with this revision. Call only when the write is certain not to be applied later. */
    synchronized void endWrite(Bytes key, long created) {
        Entry entry = entries.get(key);
        if (entry != null && !entry.isNew() && entry.created == created) {
            put(key, new Entry(created, entry.writes - 1, null, 0));
        }
    }

    /** Stops holding a key and backs off from reacquiring it, unless it was acquired at this revision or later. */
    synchronized void rest(Bytes key, long revision) {
        Entry entry = entries.get(key);
        if (entry != null && entry.created < revision) put(key, new Entry(0, 0, null, clock.getAsLong() + REST_NANOS));
    }

    /** Evicts and returns the least recently used key if a limit is exceeded; otherwise returns null. */
    synchronized Map.@Nullable Entry<Bytes, Entry> surplus() {
        if (entries.size() <= KEYS_MAX && bytes <= BYTES_MAX) return null;
        Map.Entry<Bytes, Entry> eldest = entries.entrySet().iterator().next();
        entries.remove(eldest.getKey());
        bytes -= eldest.getValue().heapBytes(eldest.getKey());
        return Map.entry(eldest.getKey(), eldest.getValue());
    }
}
