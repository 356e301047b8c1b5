package io.binnacle.mvcc;

import io.binnacle.base.Check;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link WriteAnswer}s readable that their callers have not closed yet. They hold no view of their own, as
 * each would keep the write buffers of its moment in memory. Only when the store is about to lose revisions do all of
 * them get one view to share. That is released once they are closed, or after {@link MvccView#KEPT_NANOS_MAX}. Apply
 * thread only.
 */
public final class UnreadAnswers implements AutoCloseable {

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** The answers between two losses of revisions. Their callers use it from any thread. */
    static final class Group {
        private final AtomicInteger answers = new AtomicInteger();
        private volatile @Nullable MvccView view;
        private long keptSinceNanos;

        /** The view that was kept, which may be released at any moment. */
        @Nullable
        MvccView view() {
            return view;
        }

        void leave() {
            answers.decrementAndGet();
        }

        private void release() {
            MvccView kept = Check.present(view);
            view = null;
            kept.release();
        }
    }

    private final List<Group> keeping = new ArrayList<>();
    private Group newest = new Group();
    private long lookedNanos;

    /** Adds an answer, before the next entry is applied and before its caller gets it. */
    public void add(WriteAnswer answer) {
        newest.answers.incrementAndGet();
        answer.join(newest);
    }

    /**
     * Call before a compaction or another database takes effect, and before that is published.
     *
     * @param before has all entries so far; the caller keeps its own reference
     */
    public void keep(MvccView before, long nowNanos) {
        if (newest.answers.get() == 0) return;
        Check.that(before.acquire(), "the view is already released");
        newest.view = before;
        newest.keptSinceNanos = nowNanos;
        lookedNanos = nowNanos;
        keeping.add(newest);
        newest = new Group();
    }

    public boolean keepsViews() {
        return !keeping.isEmpty();
    }

    /** Releases the views that are no longer needed, or have been kept for too long. */
    public void releaseViews(long nowNanos) {
        lookedNanos = nowNanos;
        for (int at = keeping.size() - 1; at >= 0; at--) {
            Group group = keeping.get(at);
            if (group.answers.get() == 0 || nowNanos - group.keptSinceNanos > MvccView.KEPT_NANOS_MAX) {
                keeping.remove(at).release();
            }
        }
    }

    /** When {@link #releaseViews} is due again; {@code Long.MAX_VALUE} for never. */
    public long nextDeadlineNanos() {
        return keeping.isEmpty() ? Long.MAX_VALUE : lookedNanos + LOOK_NANOS;
    }

    @Override
    public void close() {
        keeping.forEach(Group::release);
        keeping.clear();
    }
}
