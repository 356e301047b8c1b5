package io.binnacle.mvcc.watch;

import io.binnacle.backend.BackendView;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.index.KeyRevision;
import org.jspecify.annotations.Nullable;

/**
 * Reads the previous pairs of events from one view: either a given view, or the latest one, acquired on first use and
 * held until {@link #close}. Not thread-safe.
 */
final class PreviousPairs implements AutoCloseable {

    private final @Nullable WatchSource source;
    private final KeyRevision cell = new KeyRevision();
    private @Nullable MvccView view;
    private BackendView.@Nullable RevisionReader values;
    private long bytes;

    PreviousPairs(WatchSource source) {
        this.source = source;
    }

    /** Reads from the given view, which the caller holds. */
    PreviousPairs(MvccView view) {
        this.source = null;
        this.view = view;
    }

    /** The encoded pair as of a revision; null if the key did not exist or that revision is compacted. */
    @Nullable
    Bytes at(Bytes key, long revision) {
        MvccView from = view();
        if (revision < from.compactRevision()) return null;
        if (!from.index().findLive(key, revision, cell)) return null;
        Bytes pair = Check.present(values().value(cell.main(), cell.sub()));
        bytes += pair.length();
        return pair;
    }

    /** Whether {@link #at} would wait for the disk. */
    boolean isCold(Bytes key, long revision) {
        MvccView from = view();
        return from.backend().isCold()
                && from.index().findLive(key, revision, cell)
                && !values().isCached(cell.main(), cell.sub());
    }

    private BackendView.RevisionReader values() {
        if (values == null) values = view().backend().revisions();
        return values;
    }

    private MvccView view() {
        if (view == null) view = Check.present(source).hold();
        return view;
    }

    /** The total size in bytes of the pairs read. */
    long bytes() {
        return bytes;
    }

    @Override
    public void close() {
        if (source != null && view != null) view.release();
        view = null;
        values = null;
    }
}
