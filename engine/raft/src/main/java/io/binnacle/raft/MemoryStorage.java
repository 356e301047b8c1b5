package io.binnacle.raft;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the tail of the durable log in memory, bounded by entry count and bytes. Older entries, back to the compaction
 * point, are fetched from stable storage on demand.
 *
 * <p>Owned by the consensus thread. Entries are added once they are durable, before the core is notified.
 *
 * <pre>
 *   base          memoryFirst        last
 *    |  evicted: terms only |  entries |
 * </pre>
 */
public final class MemoryStorage {
    /** Returned by {@link #term} if the entry has been compacted. */
    public static final long TERM_COMPACTED = -1;
    /** Returned by {@link #term} if the index is past the last entry. */
    public static final long TERM_UNAVAILABLE = -2;

    /** Loads entries that are not in memory. */
    @FunctionalInterface
    public interface Fetcher {

        /**
         * Starts reading [low, high), up to a limit of encoded bytes but at least one entry. On completion,
         * {@link MemoryStorage#supply} or {@link MemoryStorage#fetchFailed} is called on the consensus thread, followed
         * by the core's {@code storageFetched()}. Must not block.
         */
        void fetch(long low, long high, long maxBytes);
    }

    private static final int FIRST_CAPACITY = 64;
    private static final int DROPPED_PART = 8; // dropped entries may linger up to this fraction of the byte limit
    private static final int FETCHES_MAX = 16;
    private static final int FETCHED_RANGES_MAX = 8;
    private static final long FETCH_BYTES_MAX = 4L << 20;

    private final int entriesMax;
    private final long bytesMax;
    private final Fetcher fetcher;

    private HardState hardState = HardState.EMPTY;
    private Snapshot snapshot = Snapshot.EMPTY;
    private long base; // last index that was compacted away
    private long baseTerm;

    private Entry[] slots = new Entry[FIRST_CAPACITY]; // [start, end); exposed slots are never overwritten
    private int start;
    private int end;
    private long memoryFirst = 1; // index of the entry at start
    private long bytes; // encoded bytes in memory
    private long droppedBytes; // of the entries before start, which slots still references
    private long appendedBytes;

    /** Runs of equal terms among the evicted entries, oldest first. */
    private record TermRun(long first, long term) {}

    private final ArrayList<TermRun> evictedTerms = new ArrayList<>();
    private final ArrayDeque<EntrySlice> fetched = new ArrayDeque<>(); // ranges of evicted entries, oldest first
    private final List<Long> fetching = new ArrayList<>(); // start indexes of pending fetches

    /**
     * Creates an empty log with limits on the entries and encoded bytes kept in memory. The last entry is never
     * evicted.
     */
    public MemoryStorage(int entriesMax, long bytesMax, Fetcher fetcher) {
        if (entriesMax < 1 || bytesMax < 1) throw new IllegalArgumentException("limits must be positive");
        this.entriesMax = entriesMax;
        this.bytesMax = bytesMax;
        this.fetcher = fetcher;
    }

    // Reads by the core.

    public HardState hardState() {
        return hardState;
    }

    /** The first entry that {@link #entries} can return; earlier ones are covered by the snapshot. */
    public long firstIndex() {
        return base + 1;
    }

    /** The index of the last entry, or of the snapshot if no entries follow it. */
    public long lastIndex() {
        return memoryFirst + (end - start) - 1;
    }

    /** The latest snapshot. A node starts from its configuration, and offers it to a follower far behind. */
    public Snapshot snapshot() {
        return snapshot;
    }

    /** The term of an entry in [firstIndex - 1, lastIndex], or one of the two negative sentinels. */
    public long term(long index) {
        if (index < base) return TERM_COMPACTED;
        if (index == base) return baseTerm;
        if (index > lastIndex()) return TERM_UNAVAILABLE;
        return index >= memoryFirst ? slots[start + (int) (index - memoryFirst)].term() : evictedTerm(index);
    }

    private long evictedTerm(long index) {
        int low = 0;
        int high = evictedTerms.size() - 1;
        while (low < high) { // the last run that begins at or before the index
            int middle = (low + high + 1) >>> 1;
            if (evictedTerms.get(middle).first() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return evictedTerms.get(low).term();
    }

    /** Reads [low, high), or the part of it that is in memory, up to {@code maxBytes} but at least one entry. */
    public LogRead entries(long low, long high, long maxBytes) {
        if (low <= base) return LogRead.Missing.COMPACTED;
        if (high > lastIndex() + 1) return LogRead.Missing.UNAVAILABLE;
        if (low >= high) return EntrySlice.EMPTY;
        if (low >= memoryFirst) {
            int from = start + (int) (low - memoryFirst);
            return EntrySlice.of(slots, from, from + (int) (high - low)).limit(maxBytes);
        }
        for (EntrySlice range : fetched) {
            long first = range.get(0).index();
            if (low < first || low >= first + range.size()) continue;
            int to = (int) Math.min(range.size(), high - first);
            return range.slice((int) (low - first), to).limit(maxBytes);
        }
        if (!fetching.contains(low) && fetching.size() < FETCHES_MAX) {
            fetching.add(low);
            fetcher.fetch(low, Math.min(high, memoryFirst), Math.min(maxBytes, FETCH_BYTES_MAX));
        }
        return LogRead.Missing.PENDING;
    }

    // Updates.

    /** Delivers fetched entries starting at {@code low}. Entries overwritten in the meantime are dropped. */
    public void supply(long low, EntrySlice range) {
        fetching.remove(low);
        int valid = 0;
        while (valid < range.size()) {
            Entry entry = range.get(valid);
            Check.that(entry.index() == low + valid, "fetched entry %d, expected %d", entry.index(), low + valid);
            if (entry.index() <= base || entry.index() > lastIndex() || term(entry.index()) != entry.term()) break;
            valid++;
        }
        if (valid == 0) return;
        if (fetched.size() == FETCHED_RANGES_MAX) fetched.remove();
        fetched.add(range.slice(0, valid));
    }

    /** Reports a failed fetch. It is retried the next time the core requests the range. */
    public void fetchFailed(long low) {
        fetching.remove(low);
    }

    public void setHardState(HardState durable) {
        hardState = durable;
    }

    /** Appends entries that have become durable. They may overwrite the tail but must not leave a gap. */
    public void append(EntrySlice entries) {
        if (entries.isEmpty()) return;
        long first = entries.get(0).index();
        long last = first + entries.size() - 1;
        if (last <= base) return;
        if (first <= base) {
            append(entries.slice((int) (base + 1 - first), entries.size()));
            return;
        }
        Check.that(first <= lastIndex() + 1, "missing log entry [last: %d, append at: %d]", lastIndex(), first);
        if (first <= lastIndex()) truncate(first);
        if (slots.length - end < entries.size()) move(entries.size());
        entries.copyTo(slots, end);
        end += entries.size();
        long added = entries.encodedBytes();
        bytes += added;
        appendedBytes += added;
        evict();
    }

    private void truncate(long first) {
        fetched.removeIf(range -> range.last().index() >= first);
        if (first < memoryFirst) {
            while (!evictedTerms.isEmpty() && evictedTerms.getLast().first() >= first) evictedTerms.removeLast();
            clear(first);
            return;
        }
        int kept = start + (int) (first - memoryFirst);
        bytes -= EntrySlice.of(slots, kept, end).encodedBytes();
        end = kept;
        move(0); // the truncated slots were already exposed
    }

    private void move(int room) {
        Entry[] fresh = new Entry[Math.max(FIRST_CAPACITY, 2 * (end - start) + room)];
        System.arraycopy(slots, start, fresh, 0, end - start);
        end -= start;
        start = 0;
        slots = fresh;
        droppedBytes = 0;
    }

    private void clear(long nextIndex) {
        slots = new Entry[FIRST_CAPACITY];
        start = 0;
        end = 0;
        bytes = 0;
        droppedBytes = 0;
        memoryFirst = nextIndex;
    }

    private void evict() {
        while (end - start > 1 && (end - start > entriesMax || bytes > bytesMax)) evictOldest();
    }

    /** Evicts entries up to an index, until no more than {@code keptBytes} are in memory. */
    public void evict(long upTo, long keptBytes) {
        while (end - start > 1 && memoryFirst <= upTo && bytes > keptBytes) evictOldest();
        if (droppedBytes > bytes) move(0); // lets go of them, in time proportional to their number
    }

    private void evictOldest() {
        Entry oldest = slots[start];
        if (evictedTerms.isEmpty() || evictedTerms.getLast().term() != oldest.term()) {
            evictedTerms.add(new TermRun(oldest.index(), oldest.term()));
        }
        dropOldest();
    }

    private void dropOldest() {
        long dropped = slots[start].encodedBytes();
        bytes -= dropped;
        droppedBytes += dropped;
        start++;
        memoryFirst++;
        if (droppedBytes > bytesMax / DROPPED_PART) move(0); // exposed slots cannot be cleared
    }

    /**
     * Discards entries up to an index that has been applied and is covered by a snapshot.
     *
     * @return false if they were already compacted
     */
    public boolean compact(long index) {
        if (index <= base) return false;
        Check.that(index <= lastIndex(), "compact %d is out of bound lastindex(%d)", index, lastIndex());
        long term = term(index);
        while (memoryFirst <= index) dropOldest();
        if (start == end) clear(memoryFirst);
        base = index;
        baseTerm = term;
        fetched.removeIf(range -> range.get(0).index() <= index);
        while (evictedTerms.size() > 1 && evictedTerms.get(1).first() <= index + 1) evictedTerms.removeFirst();
        if (memoryFirst == base + 1) evictedTerms.clear();
        return true;
    }

    /**
     * Creates a snapshot of the state machine at an applied index, leaving the log unchanged.
     *
     * @return the snapshot, or null if the existing one is at least as recent
     */
    public @Nullable Snapshot createSnapshot(long index, ConfState confState, @Nullable Bytes data) {
        if (index <= snapshot.index()) return null;
        Check.that(index <= lastIndex(), "snapshot %d is out of bound lastindex(%d)", index, lastIndex());
        snapshot = new Snapshot(confState, index, term(index), data);
        return snapshot;
    }

    /**
     * Replaces the contents with a durable snapshot. A snapshot at index 0 carries only a configuration.
     *
     * @return false if the existing snapshot is at least as recent
     */
    public boolean applySnapshot(Snapshot durable) {
        if (snapshot.index() > 0 && snapshot.index() >= durable.index()) return false;
        snapshot = durable;
        base = durable.index();
        baseTerm = durable.term();
        fetched.clear();
        evictedTerms.clear();
        clear(base + 1);
        return true;
    }

    /** The index of the first in-memory entry. Earlier entries, back to {@link #firstIndex}, must be fetched. */
    public long firstInMemory() {
        return memoryFirst;
    }

    /** The total encoded bytes of all entries ever appended, including those since discarded. */
    public long appendedBytes() {
        return appendedBytes;
    }

    /** Encoded bytes of the entries that are in memory. */
    public long bytesInMemory() {
        return bytes;
    }
}
