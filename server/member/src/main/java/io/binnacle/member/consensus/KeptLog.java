package io.binnacle.member.consensus;

import io.binnacle.io.Clock;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.core.RaftNode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * How much of the log is kept for other members: the last entries for all, and for one that gets a snapshot everything
 * behind it until it has caught up, else it would need another one at once. A part of the consensus agent.
 */
final class KeptLog {

    /** Entries that may have to go before they do. */
    private static final long TRIM_ENTRIES_MAX = 100;
    /** How long a member that has its snapshot may make no progress. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);
    /**
     * What may be kept for one member beside twice its database: with more to read than that, another snapshot is the
     * shorter way.
     */
    private static final long BYTES_MIN = 1L << 30;

    private final RaftNode raft;
    private final MemoryStorage log;
    private final Clock clock;
    private final long catchupEntries;
    private final long trimEntries;
    private final long bytesMin;
    /** By the member's id. */
    private final Map<Long, Latecomer> latecomers = new HashMap<>();

    private volatile long firstIndex;

    KeptLog(RaftNode raft, MemoryStorage log, Clock clock, MemberSetup setup) {
        this(raft, log, clock, setup, BYTES_MIN);
    }

    KeptLog(RaftNode raft, MemoryStorage log, Clock clock, MemberSetup setup, long bytesMin) {
        this.bytesMin = bytesMin;
        this.raft = raft;
        this.log = log;
        this.clock = clock;
        this.catchupEntries = setup.catchupEntries();
        this.trimEntries = Math.min(TRIM_ENTRIES_MAX, setup.snapshotCount());
        this.firstIndex = log.firstIndex();
    }

    /** A member that gets a snapshot and then what came after it. */
    static final class Latecomer {
        private int sending;
        /** Of all that was ever appended: from there on the log is not kept for this one. */
        private long bytesMax;

        private long match;
        private long progressNanos;
        private volatile boolean outgrown;

        /**
         * Whether it needs no more than the others do, has stopped, or is another leader's business.
         *
         * @param now how far its log is known to match
         */
        private boolean isDone(long now, long keepFrom, long nowNanos) {
            if (sending > 0) return false;
            if (now == RaftNode.NO_MATCH || now >= keepFrom) return true;
            if (now > match) progressNanos = nowNanos;
            match = now;
            return nowNanos - progressNanos >= GRACE_NANOS;
        }

        /** Whether the log behind the snapshot is not kept any more, so that it is of no use. Any thread. */
        boolean outgrown() {
            return outgrown;
        }
    }

    /**
     * The first entry that another member may still be sent. Memory may let go of it, so the log's files must not. Any
     * thread.
     */
    long firstIndex() {
        return firstIndex;
    }

    /** A snapshot is wanted for a member. */
    void wanted(long member) {
        Latecomer known = latecomers.get(member);
        Latecomer latecomer = known != null && known.sending > 0 ? known : new Latecomer();
        latecomers.put(member, latecomer);
        latecomer.sending++;
        latecomer.bytesMax = log.appendedBytes() + bytesMin;
    }

    /** A database of that length is on its way to a member for which one was wanted. */
    Latecomer sending(long member, long databaseBytes) {
        Latecomer latecomer = latecomers.computeIfAbsent(member, _ -> new Latecomer());
        latecomer.bytesMax = log.appendedBytes() + bytesMin + 2 * databaseBytes;
        return latecomer;
    }

    /** What was wanted has come to an end. */
    void ended(long member, boolean delivered) {
        Latecomer latecomer = latecomers.get(member);
        if (latecomer == null || latecomer.sending == 0) return;
        latecomer.sending--;
        latecomer.match = 0;
        latecomer.progressNanos = clock.nanoTime();
        if (latecomer.sending == 0 && !delivered) latecomers.remove(member);
    }

    /** Forgets entries that every member has, or that a snapshot can stand for. */
    void trim() {
        long keepFrom = raft.applied() - catchupEntries;
        boolean needed = isNeeded(keepFrom); // always checked, since a member that has caught up may fall behind again
        if (!needed && keepFrom > log.firstIndex() + trimEntries) cut(keepFrom);
    }

    /** Entries are gone from the log's files: whoever needs them gets a snapshot. */
    void lost() {
        cut(Math.min(raft.applied(), log.firstInMemory() - 1));
    }

    /** A received snapshot stands for all entries up to it. */
    void replaced(Snapshot by) {
        log.applySnapshot(by);
        firstIndex = log.firstIndex();
    }

    private void cut(long upTo) {
        if (upTo < log.firstIndex()) return;
        // what a member that needs older entries is told to take
        log.createSnapshot(raft.applied(), raft.confState(), null);
        log.compact(upTo);
        firstIndex = log.firstIndex();
    }

    /** Whether somebody goes on from an entry before this one. */
    private boolean isNeeded(long keepFrom) {
        if (latecomers.isEmpty()) return false;
        long nowNanos = clock.nanoTime();
        latecomers.entrySet().removeIf(each -> each.getValue().isDone(raft.match(each.getKey()), keepFrom, nowNanos));
        boolean needed = false;
        for (Latecomer latecomer : latecomers.values()) {
            if (log.appendedBytes() > latecomer.bytesMax) latecomer.outgrown = true;
            needed |= !latecomer.outgrown;
        }
        return needed;
    }
}
