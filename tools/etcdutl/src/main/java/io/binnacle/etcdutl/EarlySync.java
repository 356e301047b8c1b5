package io.binnacle.etcdutl;

import io.binnacle.io.DiskFile;
import java.io.IOException;

/**
 * Syncs a growing file in the background while it is being written. Otherwise the OS would not start writeback until
 * memory fills up or the final sync. For use by one thread at a time.
 */
final class EarlySync implements AutoCloseable {
    private static final long BYTES = 64 << 20;

    private final DiskFile file;
    private final BackgroundWorker syncs = new BackgroundWorker("early-sync");
    private long begun;

    /**
     * Takes ownership of a file opened solely for this purpose, since syncs and writes on one {@link DiskFile} must not
     * overlap.
     */
    EarlySync(DiskFile file) {
        this.file = file;
    }

    /**
     * Reports the file's current length. Throws if an earlier sync failed, because a later sync could succeed even
     * though data was lost.
     */
    void grown(long bytes) throws IOException {
        if (bytes - begun < BYTES || syncs.isBusy()) return;
        syncs.begin(file::datasync);
        begun = bytes;
    }

    /** Waits for any sync in progress and throws if it failed. */
    @Override
    public void close() throws IOException {
        try (file) {
            syncs.close();
        }
    }
}
