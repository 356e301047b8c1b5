package io.binnacle.mvcc.watch;

import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.MvccView;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Locates the events of a revision too large to buffer, for the watchers of one range and flavor. Each watcher reads
 * them through its own {@link LongAnswer}.
 *
 * @param header the encoded response header
 * @param places the sub revisions of the events
 * @param eventBytes their total size when encoded as response fields
 * @param compactRevision the compact revision at the time they were found
 */
record LongRevision(long revision, int flavor, Bytes header, Runs places, long eventBytes, long compactRevision) {

    /** Reads the events once to measure their size. Returns null if none of them passes this flavor's filter. */
    static @Nullable LongRevision find(MvccView view, long revision, int flavor, Bytes header, Runs places) {
        Runs found = new Runs();
        long[] bytes = {0};
        try (PreviousPairs pairs = new PreviousPairs(view)) {
            for (int run = 0; run < places.count(); run++) {
                scan(view, revision, places.from(run), places.to(run), event -> {
                    if (!event.passes(flavor)) return true;
                    found.add(event.sub);
                    bytes[0] += event.field(flavor, pairs).fieldLength();
                    return true;
                });
            }
        }
        if (found.size() == 0) return null;
        return new LongRevision(revision, flavor, header, found, bytes[0], view.compactRevision());
    }

    /** Reads the events of a revision between two sub revisions, until the visitor returns false. */
    static void scan(MvccView view, long revision, int from, int to, Predicate<WatchEvent> visitor) {
        view.backend()
                .scan(
                        Bucket.KEY,
                        RevisionKey.put(revision, from),
                        RevisionKey.put(revision, to),
                        (key, record) -> visitor.test(WatchEvent.stored(key, record)));
    }

    /**
     * Whether the view still has the events exactly as they were found. Compaction removes their previous pairs first,
     * then their records.
     */
    boolean isWithin(MvccView view) {
        if (view.revision() < revision) return false;
        return compactRevision < revision ? view.compactRevision() < revision : view.compactRevision() == revision;
    }
}
