package io.binnacle.proxy.grpc;

import io.binnacle.base.Bytes;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The keys that nobody but this proxy may write as long as it holds them, and what they are. Whoever asks the cluster
 * takes note of an entry before and hands it back with the answer; every change makes another entry, so an answer that
 * something has overtaken is not kept. Any thread.
 */
final class HeldKeys {

    static final int KEYS_MAX = 1 << 14;
    static final long BYTES_MAX = 64L << 20;
    /** How long a key that others want is left to them. */
    static final long REST_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int REPLY_BYTES_MAX = 1 << 20;

    /** Equal to itself alone. */
    static final class Entry {
        private final long created; // revision since which the key is held, 0 if it is not
        private final int writes; // that are under way here
        private final @Nullable Bytes reply; // to a plain read, if that is known
        private final long restsUntil; // where it is neither held nor asked for

        private Entry(long created, int writes, @Nullable Bytes reply, long restsUntil) {
            this.created = created;
            this.writes = writes;
            this.reply = reply;
            this.restsUntil = restsUntil;
        }

        /** Whether the right to hold the key is still to be asked for. */
        boolean isNew() {
            return created == 0;
        }

        long created() {
            return created;
        }

        private int bytes() {
            return reply == null ? 0 : reply.length();
        }
    }

    private static final long ASKED_FOR = Long.MIN_VALUE;

    private final LongSupplier clock;
    // Guarded by this.
    // the one that was read longest ago first
    private final Map<Bytes, Entry> entries = new LinkedHashMap<>(16, 0.75f, true);
    private long bytes;

    /** Of the nanoseconds of {@code clock}, from 0 on. */
    HeldKeys(LongSupplier clock) {
        this.clock = clock;
    }

    private void put(Bytes key, Entry entry) {
        Entry before = entries.put(key, entry);
        bytes += entry.bytes() - (before == null ? 0 : before.bytes());
    }

    /** The reply to a plain read; null if the cluster has to be asked. */
    synchronized @Nullable Bytes reply(Bytes key) {
        Entry entry = entries.get(key);
        return entry == null ? null : entry.reply;
    }

    /** Takes note before the cluster is asked for a key; null if its answer will not be kept. */
    synchronized @Nullable Entry ask(Bytes key) {
        Entry entry = entries.get(key);
        if (entry == null || (entry.isNew() && entry.restsUntil != ASKED_FOR && clock.getAsLong() > entry.restsUntil)) {
            Entry asked = new Entry(0, 0, null, ASKED_FOR);
            put(key, asked);
            return asked;
        }
        return entry.isNew() || entry.writes > 0 ? null : entry;
    }

    /**
     * Keeps the answer, unless anything has happened since; {@code created} is the revision since which the key is
     * held.
     */
    synchronized void keep(Bytes key, Entry asked, long created, Bytes reply) {
        if (entries.get(key) == asked) {
            put(key, new Entry(created, 0, reply.length() > REPLY_BYTES_MAX ? null : reply, 0));
        }
    }

    /** Begins with a write of one key; the revision since which it is held, 0 if it is not. */
    synchronized long beginWrite(Bytes key) {
        Entry entry = entries.get(key);
        if (entry == null || entry.isNew()) return 0;
        put(key, new Entry(entry.created, entry.writes + 1, null, 0));
        return entry.created;
    }

    /** Ends a write that began with this revision. It must be certain that it will not be carried out any more. */
    synchronized void endWrite(Bytes key, long created) {
        Entry entry = entries.get(key);
        if (entry != null && !entry.isNew() && entry.created == created) {
            put(key, new Entry(created, entry.writes - 1, null, 0));
        }
    }

    /**
     * Holds a key no more, unless it is held since this revision or a later one, and does not ask for it for a while.
     */
    synchronized void rest(Bytes key, long revision) {
        Entry entry = entries.get(key);
        if (entry != null && entry.created < revision) put(key, new Entry(0, 0, null, clock.getAsLong() + REST_NANOS));
    }

    /** Takes the key out that was read longest ago, as long as there are too many; null if there are not. */
    synchronized Map.@Nullable Entry<Bytes, Entry> surplus() {
        if (entries.size() <= KEYS_MAX && bytes <= BYTES_MAX) return null;
        Map.Entry<Bytes, Entry> eldest = entries.entrySet().iterator().next();
        entries.remove(eldest.getKey());
        bytes -= eldest.getValue().bytes();
        return Map.entry(eldest.getKey(), eldest.getValue());
    }

    synchronized int size() {
        return entries.size();
    }
}
