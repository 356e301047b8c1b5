package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DeltaWriter;
import io.binnacle.archive.journal.Observation;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.toolkit.cli.Log;
import java.io.Closeable;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Cuts a watch's changes into batches of whole revisions. One thread runs {@link #read}; another sets the marks. */
final class Capture implements Closeable {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** The watch skipped revisions without reporting a compaction. */
    static final class Jump extends IOException {
        private Jump(long from, long to) {
            super("the cluster's revisions jump from " + from + " to " + to);
        }
    }

    private final Context context;
    private final Spool spool;
    private final LeaseLedger leases;
    private final long startRevision;
    // Guarded by this.
    private final EventTimes times = new EventTimes();
    private Digest digest = new Digest();
    private @Nullable DeltaWriter delta;
    private long openedNanos;
    private long revision;
    private long revisionNanos;
    /** Whether {@link #revision} is known to have no more changes. */
    private boolean whole = true;

    private Batch.@Nullable Mark mark;
    private boolean closed;

    /** Captures what comes after {@code startRevision}. */
    Capture(Context context, Spool spool, LeaseLedger leases, long startRevision) {
        this.context = context;
        this.spool = spool;
        this.leases = leases;
        this.startRevision = startRevision;
        this.revision = startRevision;
    }

    /** Reads until the watch fails, is closed, or withholds revisions that the cluster has. */
    void read(WatchFeed changes) throws IOException, InterruptedException {
        for (long silentNanos = 0; silentNanos <= context.source().callNanos(); ) {
            spool.awaitRoom();
            WatchFeed.Response response = changes.next(POLL_NANOS);
            if (response != null) accept(response);
            sealIfDue();
            silentNanos = response == null && behind() ? silentNanos + POLL_NANOS : 0;
        }
        throw new IOException("the member's watch is silent, although the cluster has newer revisions");
    }

    synchronized void accept(WatchFeed.Response response) throws IOException {
        if (closed) return;
        long arrivalNanos = wallNanos();
        // If the connection ends among fragments, the open delta is lost, so nothing older may be in it.
        if (response.fragment() && whole && delta != null) seal(LeaseLedger.Update.NONE, null);
        for (Change change : response.changes()) {
            if (change.revision() <= startRevision) continue;
            if (change.revision() != revision || whole) begin(change, arrivalNanos);
            write(new Change(change.delete(), change.pair(), revisionNanos));
            digest.add(change.pair());
            if (change.pair().lease() != 0) leases.saw(change.pair().lease());
        }
        if (!response.fragment()) whole = true;
    }

    private void write(Change change) throws IOException {
        try {
            if (delta == null) {
                delta = context.archive().newDelta(context.scratch());
                openedNanos = context.nanoTime();
            }
            delta.add(change);
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private static IOException unwritable(IOException cause) {
        return new IOException("writing to --snapstore-temp-directory: " + Log.describe(cause), cause);
    }

    private void begin(Change first, long arrivalNanos) throws IOException {
        whole = true;
        if (first.revision() != revision + 1) throw new Jump(revision, first.revision());
        sealIfDue();
        whole = false;
        revision++;
        revisionNanos = times.date(revision, arrivalNanos);
        digest = new Digest();
    }

    /** Notes that the cluster has reached this revision by now. */
    void sighted(long clusterRevision) {
        long nowNanos = wallNanos();
        synchronized (this) {
            times.sighted(clusterRevision, nowNanos);
        }
    }

    private long wallNanos() {
        return ChronoUnit.NANOS.between(Instant.EPOCH, context.now());
    }

    /** Whether the watch has yet to reach the last mark. */
    synchronized boolean behind() {
        return mark != null;
    }

    /** Ends a batch as soon as the watch has reached the mark. */
    synchronized void mark(Batch.Mark next) throws IOException {
        Check.that(mark == null, "the last mark has not been reached");
        mark = next;
        sealIfDue();
    }

    private synchronized void sealIfDue() throws IOException {
        if (closed || !whole) return;
        if (mark != null && revision >= mark.revision()) {
            seal(mark.leases(), mark);
            mark = null;
        } else if (delta != null) {
            // No mark comes while the member is silent or without a quorum.
            boolean overdue = context.nanoTime() - openedNanos
                    > context.settings().deltaPeriod().toNanos() + POLL_NANOS;
            boolean full = delta.rawBytes() >= context.settings().deltaBytesMax();
            if ((full && spool.hasRoom()) || (overdue && !spool.backlogged())) seal(LeaseLedger.Update.NONE, null);
        }
    }

    private void seal(LeaseLedger.Update news, Batch.@Nullable Mark reached) throws IOException {
        try {
            if (delta != null) delta.finish();
        } catch (IOException e) {
            throw unwritable(e);
        }
        Observation seen = new Observation(
                news.granted(),
                news.ended(),
                news.all(),
                reached == null ? 0 : reached.compactRevision(),
                reached == null ? 0 : reached.authState(),
                reached == null ? null : reached.hash(),
                delta == null ? Bytes.EMPTY : digest.value());
        spool.add(new Batch(delta, revision, seen, reached));
        delta = null;
    }

    /** Passes on what has arrived whole, which may be the last that anyone sees of the cluster, and ends the spool. */
    @Override
    public synchronized void close() throws IOException {
        if (closed) return;
        try {
            if (whole && delta != null) seal(leases.grants(), null);
        } finally {
            closed = true;
            spool.end();
            if (delta != null) delta.close();
        }
    }
}
