package io.binnacle.mvcc.watch;

import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.MvccView;
import org.jspecify.annotations.Nullable;

/**
 * Where the events of a revision are that are too many to be held, for the watchers of one range and flavor. Each
 * watcher has a {@link LongAnswer} of its own, which reads them.
 *
 * @param header the encoded header of the responses
 * @param places the sub revisions of the events
 * @param eventBytes their length, encoded as fields of a response
 * @param compactRevision the compact revision when they were found
 */
record LongRevision(long revision, int flavor, Bytes header, Runs places, long eventBytes, long compactRevision) {

    /** Reads the events once, to know how long they are; null if none of the places holds one for this flavor. */
    static @Nullable LongRevision find(MvccView view, long revision, int flavor, Bytes header, Runs places) {
        Runs found = new Runs();
        long[] bytes = {0};
        try (PreviousPairs pairs = new PreviousPairs(view)) {
            for (int run = 0; run < places.count(); run++) {
                scan(view, revision, places.from(run), places.to(run), event -> {
                    if (!event.passes(flavor)) return true;
                    found.add(event.sub);
                    bytes[0] += event.field(flavor, pairs).length();
                    return true;
                });
            }
        }
        if (found.size() == 0) return null;
        return new LongRevision(revision, flavor, header, found, bytes[0], view.compactRevision());
    }

    /** Takes events, one after the other, as long as it wants. */
    interface Visitor {
        /** One event; whether another one is wanted. */
        boolean accept(WatchEvent event);
    }

    /** Reads the events of a revision between two places. */
    static void scan(MvccView view, long revision, int from, int to, Visitor visitor) {
        view.backend()
                .scan(
                        Bucket.KEY,
                        RevisionKey.put(revision, from),
                        RevisionKey.put(revision, to),
                        (key, record) -> visitor.accept(WatchEvent.stored(key, record)));
    }

    /** Whether a view has the events as they were found: a compaction takes former pairs away, then records. */
    boolean isWithin(MvccView view) {
        return view.compactRevision() < revision || view.compactRevision() == compactRevision;
    }
}
