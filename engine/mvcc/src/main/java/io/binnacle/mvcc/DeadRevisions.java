package io.binnacle.mvcc;

import io.binnacle.mvcc.index.IndexView;
import java.util.BitSet;

/**
 * The spans of revisions in which a compaction finds records to delete, according to the index. A span may hold other
 * records too. Takes at most 2 MiB: from revision 16 million on, one bit stands for several revisions.
 */
final class DeadRevisions {
    private static final int BITS_LOG2 = 24;

    /** Reading on through a short gap costs less than a new search. */
    private static final int GAP_BITS_MAX = 4;

    private final BitSet marks = new BitSet();
    private final int shift;
    private final long end;

    /** The index must not be trimmed to this revision yet. */
    DeadRevisions(IndexView index, long compactRevision) {
        shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(compactRevision) - BITS_LOG2);
        end = compactRevision + 1;
        index.visitDropped(compactRevision, main -> marks.set(bit(main)));
    }

    /** The first revision from this one on that lies in a span, or the one after the compact revision. */
    long next(long revision) {
        int found = marks.nextSetBit(bit(revision));
        return found < 0 ? end : Math.max(revision, (long) found << shift);
    }

    /** Whether a scan that has come to this revision should go on at {@link #next} instead. */
    boolean isFar(long revision) {
        int found = marks.nextSetBit(bit(revision));
        return found < 0 || found - bit(revision) > GAP_BITS_MAX;
    }

    /** A damaged record may claim any revision. */
    private int bit(long revision) {
        return (int) (Math.clamp(revision, 0, end) >>> shift);
    }
}
