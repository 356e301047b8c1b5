package io.binnacle.etcdutl;

import io.binnacle.io.DiskFile;
import java.io.IOException;

/**
 * Has a growing file written out beside the writing: the system alone would begin when the memory is full of it, or at
 * the last sync. One thread at a time.
 */
final class EarlySync implements AutoCloseable {
    private static final long BYTES = 64 << 20;

    private final DiskFile file;
    private final Beside syncs = new Beside("early-sync");
    private long begun;

    /** Takes over the file, which is open for this alone: syncs and writes of one {@link DiskFile} may not meet. */
    EarlySync(DiskFile file) {
        this.file = file;
    }

    /**
     * The file is that long now. Fails if an earlier sync did: a later one may hold good again, without what was lost.
     */
    void grown(long bytes) throws IOException {
        if (bytes - begun < BYTES || syncs.isBusy()) return;
        syncs.begin(file::datasync);
        begun = bytes;
    }

    /** Waits for what was begun, and fails if it did. */
    @Override
    public void close() throws IOException {
        try (file) {
            syncs.close();
        }
    }
}
