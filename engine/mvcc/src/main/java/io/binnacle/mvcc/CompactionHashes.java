package io.binnacle.mvcc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hashes computed by compactions, for the {@value #KEPT} highest revisions. Not persisted across restarts. Updated
 * on the apply thread; readable from any thread.
 */
public final class CompactionHashes {

    private static final int KEPT = 10;

    /**
     * The hash of one compaction.
     *
     * @param compactRevision the previous compact revision
     * @param asBefore whether it equals the hash reported for this revision before the compaction
     */
    public record Stored(long revision, int hash, long compactRevision, boolean asBefore) {}

    private volatile List<Stored> newest = List.of();

    CompactionHashes() {}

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
