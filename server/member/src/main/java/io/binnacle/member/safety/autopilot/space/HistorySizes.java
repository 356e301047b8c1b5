package io.binnacle.member.safety.autopilot.space;

import io.binnacle.io.Offload;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import java.util.Arrays;

/** What compactions at various revisions would free. Counted from the index. Immutable. */
final class HistorySizes {

    /** For a store that has no history, or whose history was not counted. */
    static final HistorySizes NONE = new HistorySizes(0, 0, new long[0], 0);

    private static final int SPANS = 64;

    private final long compacted;
    private final long newest;
    /** The bytes of the records that were replaced or deleted, in equal spans of revisions. */
    private final long[] spans;

    private final long records;

    HistorySizes(long compacted, long newest, long[] spans, long records) {
        this.compacted = compacted;
        this.newest = newest;
        this.spans = spans;
        this.records = records;
    }

    /** Visits every revision, so it must not run on an agent or an event loop. The view need not be held. */
    static HistorySizes of(MvccView view) {
        long compacted = view.compactRevision();
        long width = width(compacted, view.revision());
        long[] spans = new long[SPANS];
        long records = 0;
        IndexCursor cursor = view.index().cursorWithTombstones(KeyRange.ALL, view.revision());
        while (cursor.next()) {
            long replaced = cursor.revision().main();
            for (;
                    replaced > compacted && cursor.earlier();
                    replaced = cursor.revision().main()) {
                spans[(int) ((replaced - compacted - 1) / width)] +=
                        cursor.revision().length();
                if (++records % PrefixSizes.TURN_KEYS == 0) Offload.pause();
            }
        }
        return new HistorySizes(compacted, view.revision(), spans, records);
    }

    private static long width(long compacted, long newest) {
        return (newest - compacted) / SPANS + 1;
    }

    /** Whether it was counted since the compaction at this revision. */
    boolean isSince(long compactRevision) {
        return compacted == compactRevision;
    }

    long bytes() {
        return Arrays.stream(spans).sum();
    }

    long records() {
        return records;
    }

    /** About the lowest revision at which a compaction frees this much, or else all. */
    long revisionToFree(long bytes) {
        long freed = 0;
        int taken = 0;
        while (taken < spans.length && freed < bytes) freed += spans[taken++];
        return Math.min(newest, compacted + taken * width(compacted, newest));
    }
}
