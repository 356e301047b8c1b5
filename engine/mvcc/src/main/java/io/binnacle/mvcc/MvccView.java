package io.binnacle.mvcc;

import io.binnacle.backend.BackendView;
import io.binnacle.mvcc.index.IndexView;
import java.util.concurrent.TimeUnit;

/**
 * An immutable view of the keys as of some entry. Readers must hold a reference: {@link #acquire}, read,
 * {@link #release}.
 */
public final class MvccView {

    /** How long a client's response may keep a view from before a compaction, and so the space that this has freed. */
    public static final long KEPT_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    private final long revision;
    private final long compactRevision;
    private final IndexView index;
    private final BackendView backend;
    private final StoreLimits limits;

    MvccView(long revision, long compactRevision, IndexView index, BackendView backend, StoreLimits limits) {
        this.revision = revision;
        this.compactRevision = compactRevision;
        this.index = index;
        this.backend = backend;
        this.limits = limits;
    }

    /** The latest revision in this view. */
    public long revision() {
        return revision;
    }

    /** Revisions below this one are unreadable; -1 if the store was never compacted. */
    public long compactRevision() {
        return compactRevision;
    }

    /** The keys and their revisions. */
    public IndexView index() {
        return index;
    }

    /** All buckets as of the same point in time. */
    public BackendView backend() {
        return backend;
    }

    StoreLimits limits() {
        return limits;
    }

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
