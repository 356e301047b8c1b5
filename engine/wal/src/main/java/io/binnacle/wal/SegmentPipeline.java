package io.binnacle.wal;

import io.binnacle.io.Agent;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Prepares the next segment in advance as a locked, preallocated {@code 0.tmp} or {@code 1.tmp}. Runs as a separate
 * agent so that the log writer never waits for an allocation; files are handed over through a single slot.
 */
public final class SegmentPipeline implements Agent {

    /** A file ready to become a segment. */
    record Prepared(Path path, DiskFile file) {}

    private final Disk disk;
    private final Path directory;
    private final WalConfig config;
    private long made;
    /** Guarded by this. */
    private @Nullable Prepared ready;

    private boolean closed;
    /** Set when space could not be allocated; retried when a segment is next requested. */
    private boolean gaveUp;

    SegmentPipeline(Disk disk, Path directory, WalConfig config) {
        this.disk = disk;
        this.directory = directory;
        this.config = config;
    }

    @Override
    public String name() {
        return "wal-pipeline";
    }

    @Override
    public int doWork() throws IOException {
        synchronized (this) {
            if (closed || gaveUp || ready != null) return 0;
        }
        Path path = directory.resolve(made % 2 + ".tmp");
        made++;
        DiskFile file;
        try {
            file = allocated(path);
        } catch (IOException why) {
            giveUp(why);
            return 1;
        }
        synchronized (this) {
            if (!closed) {
                ready = new Prepared(path, file);
                return 1;
            }
        }
        discard(new Prepared(path, file));
        return 1;
    }

    private DiskFile allocated(Path path) throws IOException {
        DiskFile file = disk.open(path, Disk.Open.CREATE_OR_TRUNCATE);
        boolean whole = false;
        try {
            if (!file.tryLock(DiskFile.Lock.OFD_EXCLUSIVE)) throw WalException.locked(path);
            file.allocate(config.segmentBytes());
            file.datasync();
            whole = true;
            return file;
        } finally {
            if (!whole) {
                try (file) {
                    file.truncate(0); // on a full disk, free the partial allocation for the log
                }
            }
        }
    }

    private void giveUp(IOException why) {
        synchronized (this) {
            gaveUp = true;
        }
        config.onPipelineError().accept(why);
    }

    /** The prepared file, or null if there is none yet; called by the log writer. */
    synchronized @Nullable Prepared take() {
        Prepared taken = ready;
        ready = null;
        if (taken != null || gaveUp) config.pipelineWaker().wake();
        gaveUp = false;
        return taken;
    }

    void close() throws IOException {
        Prepared left;
        synchronized (this) {
            closed = true;
            left = ready;
            ready = null;
        }
        if (left != null) discard(left);
    }

    private void discard(Prepared prepared) throws IOException {
        prepared.file().close();
        disk.delete(prepared.path());
    }
}
