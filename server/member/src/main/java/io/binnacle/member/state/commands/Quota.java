package io.binnacle.member.state.commands;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.backend.Backend;
import org.jspecify.annotations.Nullable;

/**
 * The database size limit. Usage is live pages plus uncommitted bytes, so space freed by compaction can be reused and a
 * fast writer cannot overshoot. The file itself may be somewhat larger, since scattered free pages cannot hold large
 * values. Thread-safe.
 *
 * @param limitBytes negative for no limit
 */
public record Quota(Backend backend, long limitBytes) {

    private static final long PUT_OVERHEAD_BYTES = 256;
    /** The file may exceed the limit by the limit divided by this value. */
    private static final long APART_PARTS = 4;
    /** The quota cost of a lease. */
    public static final long LEASE_BYTES = 64;

    /** Whether to admit a request with this cost in bytes. Zero-cost requests are always admitted. */
    public boolean admits(long costBytes) {
        if (costBytes == 0 || limitBytes < 0) return true;
        return backend.usedBytes() + costBytes < limitBytes
                && backend.sizeBytes() - limitBytes < limitBytes / APART_PARTS;
    }

    /**
     * The space that must be free before the autopilot lifts a NOSPACE alarm, so that it does not return at once.
     * Less will do while the autopilot refuses the keys that filled the quota.
     */
    public static long roomBytes(long limitBytes) {
        return limitBytes / 10;
    }

    public static long costOf(Put put) {
        return PUT_OVERHEAD_BYTES + put.key().length() + put.value().length();
    }

    /** The quota cost of a transaction: that of its more expensive branch, including nested transactions. */
    public static long costOf(Txn txn) {
        Level level = new Level(txn, null);
        while (true) {
            switch (level.next()) {
                case Put put -> level.add(costOf(put));
                case Txn nested -> level = new Level(nested, level);
                case Range unused -> {}
                case DeleteRange unused -> {}
                case Op.None unused -> {}
                case null -> {
                    long cost = Math.max(level.successBytes, level.failureBytes);
                    if (level.outer == null) return cost;
                    level = level.outer;
                    level.add(cost);
                }
            }
        }
    }

    /**
     * A transaction being traversed, linked to its enclosing one. Avoids recursion, since clients can nest deeply
     * enough to overflow the stack.
     */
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

        /** The next operation, success branch first; null after the last. */
        @Nullable
        Op next() {
            int at = taken++;
            int successes = txn.success().size();
            if (at < successes) return txn.success().get(at);
            return at - successes < txn.failure().size() ? txn.failure().get(at - successes) : null;
        }

        /** Adds the cost of the most recently returned operation. */
        void add(long bytes) {
            if (taken <= txn.success().size()) {
                successBytes += bytes;
            } else {
                failureBytes += bytes;
            }
        }
    }

    /** Whether either branch contains a put, at any depth. */
    public static boolean hasPut(Txn txn) {
        return costOf(txn) > 0; // only puts have a cost
    }
}
