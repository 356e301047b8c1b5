package io.binnacle.backend;

import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.bolt.Scrub;
import io.binnacle.io.Clock;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Paces the passes that check every page of one file, in steps between commits. A pass is quick for as long as it has
 * pages to give a checksum. Owned by the committer.
 */
final class ScrubJob {

    private static final int STEP_PAGES_MAX = 256;
    /** The file grows by a few steps while pages are rewritten, so a small file takes smaller ones. */
    private static final int STEPS_MIN = 256;
    /** Enough to get past the branches, with which every step begins anew. */
    private static final int STEP_PAGES_MIN = 8;

    /** Leaves a start alone. */
    private static final long SETTLE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long REWRITE_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long CHECK_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Between two passes. Loading the file counts as one, if every page had a checksum. */
    private static final long REST_NANOS = TimeUnit.MINUTES.toNanos(10);

    /** On a slow disk, the steps take at most this part of the time. */
    private static final int SHARE = 5;

    private final BoltFile file;
    private final Clock clock;
    private final long openedNanos;
    private @Nullable Scrub pass;
    private long dueNanos;

    ScrubJob(BoltFile file, Clock clock) {
        this.file = file;
        this.clock = clock;
        this.openedNanos = clock.nanoTime();
        this.dueNanos = openedNanos + REST_NANOS;
    }

    /** The monotonic time at which the next step is due. */
    long nextStepNanos() {
        return pass == null && file.unsummedBytes() > 0 ? openedNanos + SETTLE_NANOS : dueNanos;
    }

    /**
     * Runs one step. The caller must have claimed the file.
     *
     * @return whether a transaction was committed
     */
    boolean step() {
        if (pass == null || pass.hasEnded()) pass = file.scrub();
        long began = clock.nanoTime();
        boolean rewrites = file.unsummedBytes() > 0;
        // An old view would keep every page that is replaced, and the file would grow by as much.
        boolean committed = !(rewrites && file.readerLag() > DefragmentJob.HARMLESS_LAG) && advance(pass);
        long pauseNanos = pass.hasEnded() ? REST_NANOS : rewrites ? REWRITE_PAUSE_NANOS : CHECK_PAUSE_NANOS;
        dueNanos = began + Math.max(pauseNanos, SHARE * (clock.nanoTime() - began));
        return committed;
    }

    private boolean advance(Scrub open) {
        try (BoltWriter writer = file.beginBesideReaders()) {
            Committer.prepare(writer);
            int pages = Math.clamp(file.liveBytes() / file.pageSize() / STEPS_MIN, STEP_PAGES_MIN, STEP_PAGES_MAX);
            if (!writer.scrub(open, pages)) return false;
            writer.commit();
            return true;
        }
    }
}
