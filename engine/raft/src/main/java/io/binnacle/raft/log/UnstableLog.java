package io.binnacle.raft.log;

import io.binnacle.base.Check;
import io.binnacle.raft.Entry;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.MemoryStorage;
import io.binnacle.raft.RaftLogger;
import io.binnacle.raft.Snapshot;
import org.jspecify.annotations.Nullable;

/**
 * The tail of the log that may not be in storage yet: at most one snapshot, then entries starting at {@code offset}.
 * Entries below {@code offsetInProgress} have been handed out to be persisted.
 *
 * <p>Handed-out entries may be replaced before they are persisted. An acknowledgement therefore counts only if its term
 * matches, and the storage is trusted for an index only when no write of a different entry at that index can be in
 * progress.
 */
public final class UnstableLog {

    private static final int FIRST_CAPACITY = 64;
    private static final long STABLE_BYTES_MAX = 1 << 20;

    private @Nullable Snapshot snapshot;
    private boolean snapshotInProgress;
    private long offset;
    private long offsetInProgress; // offset <= offsetInProgress <= offset + size

    // Slots [start, end) hold the entries. A slot that was exposed in a slice is never overwritten.
    private Entry[] slots = new Entry[FIRST_CAPACITY];
    private int start;
    private int end;
    private long stableBytes; // of the persisted entries before start, which slots still references

    private final RaftLogger logger;

    UnstableLog(long offset, RaftLogger logger) {
        this.offset = offset;
        this.offsetInProgress = offset;
        this.logger = logger;
    }

    long offset() {
        return offset;
    }

    long offsetInProgress() {
        return offsetInProgress;
    }

    int size() {
        return end - start;
    }

    @Nullable
    Snapshot snapshot() {
        return snapshot;
    }

    public boolean hasEntries() {
        return end > start;
    }

    public boolean hasNextEntries() {
        return offset + size() > offsetInProgress;
    }

    /** Index of the last entry or of the snapshot, or -1 if there is neither. */
    long lastIndexOrNone() {
        if (hasEntries()) return offset + size() - 1;
        return snapshot == null ? -1 : snapshot.index();
    }

    /** The term of the entry or snapshot at this index, or else {@link MemoryStorage#TERM_UNAVAILABLE}. */
    long termOrNone(long index) {
        if (index < offset) {
            return snapshot != null && snapshot.index() == index ? snapshot.term() : MemoryStorage.TERM_UNAVAILABLE;
        }
        long place = index - offset;
        return place < size() ? slots[start + (int) place].term() : MemoryStorage.TERM_UNAVAILABLE;
    }

    /** Entries [low, high), which must lie within the unstable log. */
    EntrySlice slice(long low, long high) {
        Check.that(low >= offset && high <= offset + size() && low <= high, "unstable slice out of bounds");
        return EntrySlice.of(slots, start + (int) (low - offset), start + (int) (high - offset));
    }

    /** The entries not yet handed out to be persisted. */
    public EntrySlice nextEntries() {
        return hasNextEntries() ? slice(offsetInProgress, offset + size()) : EntrySlice.EMPTY;
    }

    /** The snapshot, unless it has already been handed out to be persisted. */
    public @Nullable Snapshot nextSnapshot() {
        return snapshotInProgress ? null : snapshot;
    }

    /** Marks all entries and the snapshot as handed out. */
    public void acceptInProgress() {
        if (hasEntries()) offsetInProgress = offset + size();
        if (snapshot != null) snapshotInProgress = true;
    }

    /** Marks the log as persisted up to this entry, unless the entry has since been replaced. */
    public void stableTo(long term, long index) {
        long held = termOrNone(index);
        if (held == MemoryStorage.TERM_UNAVAILABLE) {
            logger.info("entry at index " + index + " missing from unstable log; ignoring");
            return;
        }
        if (index < offset) {
            logger.info("entry at index " + index + " matched unstable snapshot; ignoring");
            return;
        }
        if (held != term) { // a replaced entry was written; its replacement is still pending
            logger.info("entry at (index,term)=(" + index + "," + term + ") mismatched with entry at (" + index + ","
                    + held + ") in unstable log; ignoring");
            return;
        }
        stableBytes += slice(offset, index + 1).encodedBytes();
        start += (int) (index + 1 - offset);
        offset = index + 1;
        offsetInProgress = Math.max(offsetInProgress, offset);
        if (start == end) release();
        if (stableBytes > STABLE_BYTES_MAX) move(size());
    }

    /** Marks the snapshot as persisted. */
    public void stableSnapshotTo(long index) {
        if (snapshot != null && snapshot.index() == index) {
            snapshot = null;
            snapshotInProgress = false;
        }
    }

    /** Resets the unstable log to a snapshot. */
    void restore(Snapshot received) {
        snapshot = received;
        snapshotInProgress = false;
        offset = received.index() + 1;
        offsetInProgress = offset;
        release();
    }

    /** Appends entries that start at or before the end, replacing any they overlap. */
    void truncateAndAppend(EntrySlice entries) {
        long first = entries.get(0).index();
        long kept = first - offset;
        if (kept == size()) {
            append(entries);
            return;
        }
        if (kept <= 0) {
            logger.info("replace the unstable entries from index " + first);
            offset = first;
            offsetInProgress = first;
            release();
        } else {
            Check.that(kept < size(), "gap in the unstable log");
            logger.info("truncate the unstable entries before index " + first);
            offsetInProgress = Math.min(offsetInProgress, first);
            end = start + (int) kept;
            move(end - start + entries.size()); // the truncated slots were already exposed
        }
        append(entries);
    }

    /** Adds one entry at the end. */
    void append(Entry entry) {
        if (end == slots.length) move(size() + 1);
        slots[end++] = entry;
    }

    private void append(EntrySlice entries) {
        if (slots.length - end < entries.size()) move(size() + entries.size());
        entries.copyTo(slots, end);
        end += entries.size();
    }

    private void move(int needed) {
        Entry[] fresh = new Entry[Math.max(FIRST_CAPACITY, needed + needed / 2)];
        System.arraycopy(slots, start, fresh, 0, end - start);
        end -= start;
        start = 0;
        slots = fresh;
        stableBytes = 0;
    }

    /**
     * Empties the log and drops the array if it is full, or large and over half used. Exposed slots must stay
     * unchanged.
     */
    private void release() {
        start = end;
        if (end == slots.length || (slots.length > FIRST_CAPACITY && end > slots.length / 2)) {
            slots = new Entry[FIRST_CAPACITY];
            start = 0;
            end = 0;
            stableBytes = 0;
        }
    }
}
