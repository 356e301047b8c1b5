package io.binnacle.member.apply;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.backend.Backend;
import org.jspecify.annotations.Nullable;

/**
 * How large the database may grow. What counts is the live pages and the bytes not committed yet: what a compaction has
 * freed can be written again, and a fast writer does not overshoot. The file may be a little larger, since free pages
 * that lie apart fit no long value. Safe for all threads.
 */
public final class Quota {

    private static final long PUT_OVERHEAD_BYTES = 256;
    /** The file may exceed the limit by this fraction of it. */
    private static final long APART_PARTS = 4;
    /** What a lease costs. */
    public static final long LEASE_BYTES = 64;

    private final Backend backend;
    private final long limitBytes;

    /** A limit in bytes; negative for none. */
    public Quota(Backend backend, long limitBytes) {
        this.backend = backend;
        this.limitBytes = limitBytes;
    }

    /** Whether a request of this cost in bytes may come in; one that costs nothing always may. */
    public boolean admits(long costBytes) {
        if (costBytes == 0 || limitBytes < 0) return true;
        return backend.liveBytes() + backend.uncommittedBytes() + costBytes < limitBytes
                && backend.sizeBytes() < limitBytes + limitBytes / APART_PARTS;
    }

    /** What a put costs. */
    public static long costOf(Put put) {
        return PUT_OVERHEAD_BYTES + put.key().length() + put.value().length();
    }

    /** What a transaction costs: the dearer of its branches, nested ones included. */
    public static long costOf(Txn txn) {
        Level level = new Level(txn, null);
        while (true) {
            switch (level.next()) {
                case Put put -> level.add(costOf(put));
                case Txn nested -> level = new Level(nested, level);
                case Range _, DeleteRange _, Op.None _ -> {}
                case null -> {
                    long cost = Math.max(level.successBytes, level.failureBytes);
                    if (level.outer == null) return cost;
                    level = level.outer;
                    level.add(cost);
                }
            }
        }
    }

    /** A transaction under way, and the one that it stands in: clients nest them deeper than a thread's stack is. */
    private static final class Level {
        private final Txn txn;
        private final @Nullable Level outer;
        private int taken;
        private long successBytes;
        private long failureBytes;

        Level(Txn txn, @Nullable Level outer) {
            this.txn = txn;
            this.outer = outer;
        }

        /** The next operation, first those of success; null after the last. */
        @Nullable
        Op next() {
            int at = taken++;
            int successes = txn.success().size();
            if (at < successes) return txn.success().get(at);
            return at - successes < txn.failure().size() ? txn.failure().get(at - successes) : null;
        }

        /** Counts for the operation taken last. */
        void add(long bytes) {
            if (taken <= txn.success().size()) {
                successBytes += bytes;
            } else {
                failureBytes += bytes;
            }
        }
    }

    /** Whether a put stands in either branch, at any depth. */
    public static boolean hasPut(Txn txn) {
        return costOf(txn) > 0; // nothing else costs anything
    }
}
