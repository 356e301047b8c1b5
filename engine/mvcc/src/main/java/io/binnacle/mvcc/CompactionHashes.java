package io.binnacle.mvcc;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The hashes computed by compactions, for the {@value #KEPT} highest revisions. Not persisted across restarts. Updated
 * on the apply thread; readable from any thread.
 */
public final class CompactionHashes {

    private static final int KEPT = 10;

    /** A hash makes a compaction read every record. Up to this size, that is cheap enough to do unasked. */
    private static final long ALWAYS_BYTES_MAX = 64 << 20;

    /**
     * The hash of one compaction.
     *
     * @param compactRevision the previous compact revision
     * @param asBefore whether it equals the hash reported for this revision before the compaction
     */
    public record Stored(long revision, int hash, long compactRevision, boolean asBefore) {}

    private volatile List<Stored> newest = List.of();

    /** How many more compactions take a hash because somebody has asked for one. */
    private final AtomicInteger wanted = new AtomicInteger();

    CompactionHashes() {}

    /** Has the next {@value #KEPT} compactions take their hash, however large the store is. */
    public void want() {
        wanted.set(KEPT);
    }

    /** Whether a compaction that begins now takes its hash. Call once for each. */
    boolean takesNext(long storeBytes) {
        return wanted.getAndUpdate(left -> Math.max(0, left - 1)) > 0 || storeBytes <= ALWAYS_BYTES_MAX;
    }

    void add(Stored stored) {
        List<Stored> longer = new ArrayList<>(newest);
        longer.add(stored); // compact revisions only increase, so the list stays sorted
        newest = List.copyOf(longer.subList(Math.max(0, longer.size() - KEPT), longer.size()));
    }

    /** All retained hashes in ascending revision order. Members compare these with each other. */
    public List<Stored> all() {
        return newest;
    }

    /** The stored hash to report for a revision, or null if there is none. */
    @Nullable
    Stored find(long revision) {
        for (Stored stored : newest) {
            if (stored.revision == revision && stored.asBefore) return stored;
        }
        return null;
    }
}
