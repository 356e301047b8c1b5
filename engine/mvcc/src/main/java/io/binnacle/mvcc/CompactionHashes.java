package io.binnacle.mvcc;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The hashes that compactions took, those of the {@value #KEPT} highest revisions; gone after a restart. Added to on
 * the apply thread, read by any.
 */
public final class CompactionHashes {

    private static final int KEPT = 10;

    /**
     * The hash of one compaction.
     *
     * @param compactRevision the compact revision before it
     * @param asBefore whether it is the hash that was given for the revision before
     */
    public record Stored(long revision, int hash, long compactRevision, boolean asBefore) {}

    private volatile List<Stored> newest = List.of();

    CompactionHashes() {}

    void add(Stored stored) {
        List<Stored> longer = new ArrayList<>(newest);
        longer.add(stored); // compactions go upwards, so the list stays in order
        newest = List.copyOf(longer.subList(Math.max(0, longer.size() - KEPT), longer.size()));
    }

    /** All that are kept, in ascending order of revisions: what members compare with one another. */
    public List<Stored> all() {
        return newest;
    }

    /** The one that answers for a revision, null if there is none. */
    @Nullable
    Stored find(long revision) {
        for (Stored stored : newest) {
            if (stored.revision == revision && stored.asBefore) return stored;
        }
        return null;
    }
}
