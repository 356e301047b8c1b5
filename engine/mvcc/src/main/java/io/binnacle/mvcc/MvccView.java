package io.binnacle.mvcc;

import io.binnacle.backend.BackendView;
import io.binnacle.mvcc.index.IndexView;
import java.util.concurrent.TimeUnit;

/**
 * An immutable view of the keys as of some entry. Readers must hold a reference: {@link #acquire}, read,
 * {@link #release}.
 *
 * @param revision the latest revision in this view
 * @param compactRevision revisions below this one are unreadable; -1 if the store was never compacted
 * @param index the keys and their revisions
 * @param backend all buckets as of the same point in time
 */
public record MvccView(long revision, long compactRevision, IndexView index, BackendView backend, StoreLimits limits) {

    /** How long a client's response may keep a view from before a compaction, and so the space that this has freed. */
    public static final long KEPT_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    /**
     * Acquires another reference. Returns false if the view has been fully released, in which case the caller should
     * use the latest view.
     */
    public boolean acquire() {
        return backend.acquire();
    }

    public void release() {
        backend.release();
    }
}
