package io.binnacle.mvcc;

import io.binnacle.backend.BackendView;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Reads from a view that the caller holds. Use from one thread at a time. */
final class ViewReads implements ReadState {

    private final BooleanSupplier goOn;
    private MvccView view;
    private BackendView.@Nullable RevisionReader values;
    private int visited;
    private long copiedBytes;

    /** Creates a reader that cannot be cancelled. */
    ViewReads(MvccView view) {
        this(view, () -> true);
    }

    /**
     * {@code goOn} is polled every few thousand keys to see if the response is still wanted. It may also yield to other
     * work.
     */
    ViewReads(MvccView view, BooleanSupplier goOn) {
        this.view = view;
        this.goOn = goOn;
    }

    @Override
    public long revision() {
        return view.revision();
    }

    @Override
    public long compactRevision() {
        return view.compactRevision();
    }

    @Override
    public IndexView index() {
        return view.index();
    }

    @Override
    public Bytes load(KeyRevision revision) {
        if (values == null) values = view.backend().revisions();
        return present(values.value(revision.main(), revision.sub()), revision);
    }

    @Override
    public boolean visited() {
        if (++visited < view.limits().turnKeys()) return true;
        visited = 0;
        return goOn.getAsBoolean();
    }

    /** Counts more or fewer bytes that a {@link Sort} copies. Returns false, and does not, if they are too many. */
    boolean copies(int moreBytes) {
        if (copiedBytes + moreBytes > view.limits().copiedBytes()) return false;
        copiedBytes += moreBytes;
        return true;
    }

    MvccView view() {
        return view;
    }

    void moveTo(MvccView other) {
        view = other;
        values = null;
    }

    static Bytes present(@Nullable Bytes value, KeyRevision revision) {
        if (value != null) return value;
        throw new Check.BrokenInvariant(
                "revision %d_%d is in the index and not in the store".formatted(revision.main(), revision.sub()));
    }
}
