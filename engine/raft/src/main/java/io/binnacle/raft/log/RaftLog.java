package io.binnacle.raft.log;

import io.binnacle.base.Check;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.LogRead;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SnapshotStage;
import org.jspecify.annotations.Nullable;

/**
 * The complete log: the storage followed by the unstable tail.
 *
 * <p>Invariant: {@code applied <= applying <= committed <= lastIndex}. Confined to the thread that drives the core.
 */
public final class RaftLog {

    /**
     * Durable entries, consulted below {@code unstable.offset()}. Only the owner of the node appends to it or compacts
     * it.
     */
    private final MemoryStorage storage;
    /**
     * Entries and a snapshot not yet known to be durable; they take precedence over the storage. Appends and
     * {@link #restore} fill it, and acknowledged writes drain it.
     */
    private final UnstableLog unstable;

    private final RaftLogger logger;
    /** Whether unstable entries may be handed out. Safe only if the owner persists them before their effects. */
    private boolean applyUnstable;
    /** The limit on {@link #applyingBytes}; positive. */
    private final long applyingBytesMax;

    /**
     * The highest index known to be committed, in {@code [firstIndex - 1, lastIndex]}. Never decreases, and no append
     * overwrites an entry at or below it. Advanced by {@link #commitTo}, by a snapshot, and at startup by
     * {@link #restoreCommitted}.
     */
    private long committed;
    /**
     * The highest index handed out to be applied, in {@code [applied, committed]}. Advanced by {@link #acceptApplying},
     * or by {@link #appliedTo} when a snapshot or a restart skips entries.
     */
    private long applying;
    /**
     * The highest index the state machine has acknowledged. Advanced only by {@link #appliedTo}. It is below
     * {@code firstIndex - 1} while a received snapshot awaits installation.
     */
    private long applied;
    /**
     * Encoded bytes handed out and not yet acknowledged; never negative, and over the limit by at most one entry.
     * {@link #acceptApplying} adds to it and {@link #appliedTo} subtracts.
     */
    private long applyingBytes;
    /**
     * Whether no more entries are handed out. Set by {@link #acceptApplying} at the limit or when a batch was cut
     * short; cleared by {@link #appliedTo} once there is room.
     */
    private boolean applyingPaused;

    /** The index of the last received snapshot, or 0; at most {@link #committed}. Set by {@link #restore}. */
    private long received;

    /** Creates a log over the storage. Entries after its snapshot are not yet considered committed. */
    public RaftLog(MemoryStorage storage, RaftLogger logger, boolean applyUnstable, long applyingBytesMax) {
        this.storage = storage;
        this.logger = logger;
        this.applyUnstable = applyUnstable;
        this.applyingBytesMax = applyingBytesMax;
        unstable = new UnstableLog(storage.lastIndex() + 1, logger);
        committed = storage.firstIndex() - 1;
        applying = committed;
        applied = committed;
    }

    public long committed() {
        return committed;
    }

    public long applied() {
        return applied;
    }

    public void restoreCommitted(long index) {
        Check.that(
                index >= committed && index <= lastIndex(),
                "saved commit %d is out of range [%d, %d]",
                index,
                committed,
                lastIndex());
        committed = index;
    }

    /** Index of the first entry that is not covered by a snapshot. */
    public long firstIndex() {
        Snapshot pending = unstable.snapshot();
        return pending == null ? storage.firstIndex() : pending.index() + 1;
    }

    /** Index of the last entry, or of the snapshot. */
    public long lastIndex() {
        long last = unstable.lastIndexOrNone();
        return last >= 0 ? last : storage.lastIndex();
    }

    public long lastTerm() {
        long term = term(lastIndex());
        Check.that(term >= 0, "no term for the last entry");
        return term;
    }

    /** The term of an entry, or {@link MemoryStorage#TERM_COMPACTED} or {@link MemoryStorage#TERM_UNAVAILABLE}. */
    public long term(long index) {
        long term = unstable.termOrNone(index);
        if (term >= 0) return term;
        if (index + 1 < firstIndex()) return MemoryStorage.TERM_COMPACTED;
        if (index > lastIndex()) return MemoryStorage.TERM_UNAVAILABLE;
        return storage.term(index);
    }

    /** The term of an entry, or 0 if it is unavailable. */
    public long termOrZero(long index) {
        return Math.max(0, term(index));
    }

    public boolean matches(long term, long index) {
        return term(index) == term;
    }

    /**
     * Whether a candidate's log is at least as up to date as ours: its last term is later, or equal and its log at
     * least as long, thesis §3.6.1.
     */
    public boolean isUpToDate(long term, long index) {
        long lastTerm = lastTerm();
        return term > lastTerm || (term == lastTerm && index >= lastIndex());
    }

    /** Appends entries from the leader's own term. */
    public void append(EntrySlice entries) {
        if (entries.isEmpty()) return;
        long first = entries.get(0).index();
        Check.that(first > committed, "append would overwrite a committed entry");
        unstable.truncateAndAppend(entries);
    }

    /** Appends one entry without allocating a slice. */
    public void append(Entry entry) {
        Check.that(entry.index() == lastIndex() + 1, "entry does not follow the last index");
        unstable.append(entry);
    }

    /**
     * The follower side of replication, thesis §3.5.
     *
     * @return whether the preceding entry matched, in which case the log contains all the given entries
     */
    public boolean tryAppend(long prevTerm, long prevIndex, EntrySlice entries, long leaderCommit) {
        if (!matches(prevTerm, prevIndex)) return false;
        long lastNew = prevIndex + entries.size();
        int conflict = firstConflict(entries);
        if (conflict >= 0) {
            long at = entries.get(conflict).index();
            Check.that(at > committed, "entry %d conflicts with a committed entry [committed(%d)]", at, committed);
            append(entries.slice(conflict, entries.size()));
        }
        commitTo(Math.min(leaderCommit, lastNew));
        return true;
    }

    /** The position of the first entry that is missing from the log or has a different term, or -1 if all match. */
    private int firstConflict(EntrySlice entries) {
        for (int at = 0; at < entries.size(); at++) {
            Entry entry = entries.get(at);
            if (matches(entry.term(), entry.index())) continue;
            if (entry.index() <= lastIndex()) {
                logger.info("found conflict at index " + entry.index() + " [existing term: " + termOrZero(entry.index())
                        + ", conflicting term: " + entry.term() + "]");
            }
            return at;
        }
        return -1;
    }

    /**
     * The highest index at or below {@code index} whose entry has at most this term. This is the last point at which a
     * log containing (term, index) can match this one. The search also stops at the first unavailable entry.
     */
    public long lastIndexWithTermAtMost(long term, long index) {
        for (long at = index; at > 0; at--) {
            if (term(at) <= term) return at; // also if the entry is unavailable: its term is unknown
        }
        return 0;
    }

    public void commitTo(long index) {
        if (index <= committed) return;
        Check.that(
                index <= lastIndex(),
                "tocommit(%d) is out of range [lastIndex(%d)]. Was the raft log corrupted, truncated, or lost?",
                index,
                lastIndex());
        committed = index;
    }

    /** Commits up to an index replicated on a quorum, if its entry is from this term, thesis §3.6.2. */
    public boolean tryCommit(long term, long index) {
        if (index <= committed || term == 0 || !matches(term, index)) return false;
        commitTo(index);
        return true;
    }

    /** Entries starting at {@code low}, up to a limit of encoded bytes but at least one if any exist. */
    public LogRead entries(long low, long maxBytes) {
        return low > lastIndex() ? EntrySlice.EMPTY : entries(low, lastIndex() + 1, maxBytes);
    }

    /** Entries [low, high), up to a limit of encoded bytes but at least one. */
    public LogRead entries(long low, long high, long maxBytes) {
        if (low >= high) return EntrySlice.EMPTY;
        if (low < firstIndex()) return LogRead.Missing.COMPACTED;
        Check.that(high <= lastIndex() + 1, "slice [%d,%d) out of bound, last index %d", low, high, lastIndex());
        if (low >= unstable.offset()) return unstable.slice(low, high).limit(maxBytes);
        long cut = Math.min(high, unstable.offset());
        return switch (storage.entries(low, cut, maxBytes)) {
            case LogRead.Missing missing -> missing;
            case EntrySlice stored -> withUnstable(stored, low, cut, high, maxBytes);
        };
    }

    private EntrySlice withUnstable(EntrySlice stored, long low, long cut, long high, long maxBytes) {
        if (high <= cut || stored.size() < cut - low) return stored; // cut short, or already complete
        if (maxBytes == Long.MAX_VALUE) return stored.join(unstable.slice(cut, high));
        long room = maxBytes - stored.encodedBytes();
        if (room <= 0) return stored;
        EntrySlice more = unstable.slice(cut, high).limit(room);
        return more.size() == 1 && more.encodedBytes() > room ? stored : stored.join(more);
    }

    // Persisting.

    /** What is yet to be handed out for persisting, or to be acknowledged. */
    public UnstableLog unstable() {
        return unstable;
    }

    /** The last index up to which the storage holds this log's entries. */
    public long stableIndex() {
        return unstable.offset() - 1;
    }

    // Applying.

    /** Sets whether committed entries are handed out before they are persisted here. */
    public void applyUnstable(boolean allowed) {
        applyUnstable = allowed;
    }

    /** Whether there are committed entries to hand out, as far as can be determined without reading them. */
    public boolean hasNextCommitted() {
        return !applyingPaused && snapshotStage() == SnapshotStage.INSTALLED && applying < maxAppliable();
    }

    /** The next committed entries to hand out; may be {@link LogRead.Missing#PENDING}. */
    public LogRead nextCommitted() {
        if (!hasNextCommitted()) return EntrySlice.EMPTY;
        long room = applyingBytesMax - applyingBytes;
        Check.that(room > 0, "not paused, but there is no room to apply");
        return entries(applying + 1, maxAppliable() + 1, room);
    }

    private long maxAppliable() {
        return applyUnstable ? committed : Math.min(committed, stableIndex());
    }

    /** Marks these entries as handed out to be applied. */
    public void acceptApplying(EntrySlice entries) {
        long index = entries.last().index();
        Check.that(
                index > applying && index <= committed,
                "applying %d is out of range (%d, %d]",
                index,
                applying,
                committed);
        applying = index;
        applyingBytes += entries.encodedBytes();
        // If the batch was cut short, wait for space even though a small entry might still fit.
        applyingPaused = applyingBytes >= applyingBytesMax || index < maxAppliable();
    }

    /** Records that the state machine has applied up to this index, releasing {@code bytes} of handed-out entries. */
    public void appliedTo(long index, long bytes) {
        Check.that(
                index >= applied && index <= committed,
                "applied(%d) is out of range [prevApplied(%d), committed(%d)]",
                index,
                applied,
                committed);
        applied = index;
        applying = Math.max(applying, index);
        applyingBytes = Math.max(0, applyingBytes - bytes);
        applyingPaused = applyingBytes >= applyingBytesMax;
    }

    // Snapshots.

    /** How far the last received snapshot has come. */
    public SnapshotStage snapshotStage() {
        if (applied >= received) return SnapshotStage.INSTALLED;
        return unstable.snapshot() == null ? SnapshotStage.STORED : SnapshotStage.RECEIVED;
    }

    /** The snapshot to send to a member that needs compacted entries, or null if temporarily unavailable. */
    public @Nullable Snapshot snapshot() {
        return snapshotStage() == SnapshotStage.INSTALLED ? storage.snapshot() : null;
    }

    /** Replaces the whole log with a snapshot. */
    public void restore(Snapshot snapshot) {
        logger.info("log [" + this + "] starts to restore snapshot [index: " + snapshot.index() + ", term: "
                + snapshot.term() + "]");
        committed = snapshot.index();
        received = snapshot.index();
        unstable.restore(snapshot);
    }

    /** Formatted as in etcd's logs. */
    @Override
    public String toString() {
        return "committed=" + committed + ", applied=" + applied + ", applying=" + applying + ", unstable.offset="
                + unstable.offset() + ", unstable.offsetInProgress=" + unstable.offsetInProgress()
                + ", len(unstable.Entries)=" + unstable.size();
    }
}
