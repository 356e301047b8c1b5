package io.binnacle.mvcc.watch;

import io.binnacle.io.Clock;
import io.binnacle.mvcc.MvccView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The views from just before the latest compactions. A watcher that keeps up may still have to read from the store,
 * since a shard buffers no large revision. Without these views, a compaction right after that revision would cancel it.
 * A view keeps pages from being reused, and a defragmentation waiting. So it is kept only while a watcher is behind it,
 * and not for long, unless it is the member that holds the watcher up. Thread-safe.
 */
final class EarlierViews {

    private static final int VIEWS_MAX = 64;
    /** How long a client may pause before it reads on. */
    private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(2);
    /** Enough to send a deletion of a gigabyte of previous values to a client that reads. */
    private static final long KEPT_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private static final class Kept {
        final MvccView view;
        final long sinceNanos;
        long usedNanos;

        Kept(MvccView view, long nowNanos) {
            this.view = view;
            this.sinceNanos = nowNanos;
            this.usedNanos = nowNanos;
        }

        boolean isOver(long servedRevision, long offeredRevision, long nowNanos) {
            return view.revision() <= servedRevision
                    || (view.revision() <= offeredRevision && nowNanos - usedNanos >= IDLE_NANOS)
                    || nowNanos - sinceNanos >= KEPT_NANOS_MAX;
        }
    }

    private final Clock clock;
    private final LongSupplier servedRevision;
    private final LongSupplier offeredRevision;
    /** The oldest first. */
    private final List<Kept> kept = new ArrayList<>();

    private boolean closed;

    /**
     * Keeps no view yet.
     *
     * @param servedRevision tells up to where all watchers have got their events
     * @param offeredRevision tells up to where they have got them, or have waited for nobody but their clients. It is
     *     unlimited if no view may be kept for those that wait for the member
     */
    EarlierViews(Clock clock, LongSupplier servedRevision, LongSupplier offeredRevision) {
        this.offeredRevision = offeredRevision;
        this.servedRevision = servedRevision;
        this.clock = clock;
    }

    /** Takes over the caller's reference to a view. */
    synchronized void keep(MvccView view) {
        kept.add(new Kept(view, clock.nanoTime()));
        if (closed || kept.size() > VIEWS_MAX) kept.removeFirst().view.release();
    }

    /** Acquires the oldest view that is useful, for the caller to release; null if none is. */
    synchronized @Nullable MvccView hold(Predicate<MvccView> useful) {
        for (Kept each : kept) {
            if (!useful.test(each.view) || !each.view.acquire()) continue;
            each.usedNanos = clock.nanoTime();
            return each.view;
        }
        return null;
    }

    /** Releases the views that nobody needs, and returns when to call again; {@link Long#MAX_VALUE} for never. */
    synchronized long expire() {
        long now = clock.nanoTime();
        // An unused view stays behind a used one, since that one's readers need it next.
        while (!kept.isEmpty() && kept.getFirst().isOver(servedRevision.getAsLong(), offeredRevision.getAsLong(), now))
            kept.removeFirst().view.release();
        return kept.isEmpty() ? Long.MAX_VALUE : now + LOOK_NANOS;
    }

    /** Releases all views, also those that come later if {@code forGood}. */
    synchronized void clear(boolean forGood) {
        closed |= forGood;
        kept.forEach(each -> each.view.release());
        kept.clear();
    }
}
