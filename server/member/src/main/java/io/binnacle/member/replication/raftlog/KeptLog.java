package io.binnacle.member.replication.raftlog;

import io.binnacle.base.TimeLimit;
import io.binnacle.io.Clock;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SnapshotStage;
import io.binnacle.raft.core.RaftNode;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides how much of the log to retain for other members. The most recent entries are always kept. For a member
 * receiving a snapshot, all later entries are kept until it catches up, since it would otherwise need another snapshot
 * immediately. Part of the consensus agent.
 */
public final class KeptLog {

    /** Maximum obsolete entries to accumulate before trimming. */
    private static final long TRIM_ENTRIES_MAX = 100;
    /** How long a member may go without progress after receiving its snapshot, unless it may still be loading it. */
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * Entries that nobody waits for stay in memory up to this size, for followers that are a little behind after an
     * election. Keeping all would make every garbage collection copy them.
     */
    public static final long SPARE_BYTES = 256 << 10;

    private final RaftNode raft;
    private final MemoryStorage log;
    private final Clock clock;
    private final long catchupEntries;
    private final long trimEntries;
    /** See {@code MemberLimits.catchupBytes}. */
    private final long bytesMin;
    /** Keyed by member id. */
    private final Map<Long, Latecomer> latecomers = new HashMap<>();

    private volatile long firstIndex;

    /** {@code bytesMin} is {@link MemberLimits#catchupBytes}. */
    public KeptLog(RaftNode raft, MemoryStorage log, Clock clock, MemberSetup.Log retention, long bytesMin) {
        this.bytesMin = bytesMin;
        this.raft = raft;
        this.log = log;
        this.clock = clock;
        this.catchupEntries = retention.catchupEntries();
        this.trimEntries = Math.min(TRIM_ENTRIES_MAX, retention.snapshotCount());
        this.firstIndex = log.firstIndex();
    }

    /** A member catching up from a snapshot and the entries that follow it. */
    public static final class Latecomer {
        private int sending;
        /** Once the total bytes ever appended exceed this, the log is no longer retained for this member. */
        private long bytesMax;

        private long databaseBytes;
        /** Until then it may be loading the database, and take no entries even if it had caught up. */
        private long loadedNanos;

        private long match;
        private long progressNanos;
        private volatile boolean outgrown;

        /**
         * Whether the member has caught up to the normally retained log, has stopped making progress, or has another
         * leader.
         *
         * @param now its current match index
         */
        private boolean isDone(long now, long keepFrom, long nowNanos) {
            if (sending > 0) return false;
            if (now == RaftNode.NO_MATCH) return true;
            if (now > match) progressNanos = nowNanos;
            match = now;
            if (nowNanos - loadedNanos < 0) return false;
            return now >= keepFrom || nowNanos - progressNanos >= GRACE_NANOS;
        }

        /** Whether the entries after the snapshot are no longer retained, making the snapshot useless. Thread-safe. */
        public boolean outgrown() {
            return outgrown;
        }
    }

    /**
     * The first entry that may still be sent to another member. It may be evicted from memory, so the WAL must retain
     * it. Thread-safe.
     */
    public long firstIndex() {
        return firstIndex;
    }

    /** Records that a snapshot was requested for a member. */
    public void wanted(long member) {
        Latecomer known = latecomers.get(member);
        Latecomer latecomer = known != null && known.sending > 0 ? known : new Latecomer();
        latecomers.put(member, latecomer);
        latecomer.sending++;
        latecomer.bytesMax = log.appendedBytes() + bytesMin;
    }

    /** Records that the requested snapshot is being sent, with a database of the given size. */
    public Latecomer sending(long member, long databaseBytes) {
        Latecomer latecomer = latecomers.computeIfAbsent(member, unused -> new Latecomer());
        latecomer.bytesMax = log.appendedBytes() + bytesMin + 2 * databaseBytes;
        latecomer.databaseBytes = databaseBytes;
        return latecomer;
    }

    /** Records that a requested transfer has ended. */
    public void ended(long member, boolean delivered) {
        Latecomer latecomer = latecomers.get(member);
        if (latecomer == null || latecomer.sending == 0) return;
        latecomer.sending--;
        latecomer.match = 0;
        latecomer.progressNanos = clock.nanoTime();
        latecomer.loadedNanos = latecomer.progressNanos + TimeLimit.passNanos(latecomer.databaseBytes);
        if (latecomer.sending == 0 && !delivered) latecomers.remove(member);
    }

    /** Discards entries that every member has or that a snapshot can replace. */
    public void trim() {
        long keepFrom = raft.appliedAndStable() - catchupEntries;
        boolean needed = isNeeded(keepFrom); // always checked, since a member that has caught up may fall behind again
        if (!needed && keepFrom > log.firstIndex() + trimEntries) cut(keepFrom);
        log.evict(Math.min(raft.applied(), raft.sentToAll()), SPARE_BYTES);
    }

    /** The size of the entries in memory. */
    public long bytesInMemory() {
        return log.bytesInMemory();
    }

    /** Called when entries are no longer in the WAL; members that need them get a snapshot. */
    void lost() {
        cut(Math.min(raft.appliedAndStable(), log.firstInMemory() - 1));
    }

    /** Replaces all entries up to a received snapshot with that snapshot. */
    public void replaced(Snapshot by) {
        log.applySnapshot(by);
        firstIndex = log.firstIndex();
    }

    private void cut(long upTo) {
        if (upTo < log.firstIndex() || raft.snapshotStage() != SnapshotStage.INSTALLED) return;
        // offered to members that need older entries
        log.createSnapshot(raft.appliedAndStable(), raft.confState(), null);
        log.compact(upTo);
        firstIndex = log.firstIndex();
    }

    /** Whether any member is still catching up from an entry before this index. */
    private boolean isNeeded(long keepFrom) {
        if (latecomers.isEmpty()) return false;
        long nowNanos = clock.nanoTime();
        latecomers.entrySet().removeIf(each -> each.getValue().isDone(raft.match(each.getKey()), keepFrom, nowNanos));
        boolean needed = false;
        for (Latecomer latecomer : latecomers.values()) {
            if (log.appendedBytes() > latecomer.bytesMax) latecomer.outgrown = true;
            needed |= !latecomer.outgrown && (latecomer.sending > 0 || latecomer.match < keepFrom);
        }
        return needed;
    }
}
