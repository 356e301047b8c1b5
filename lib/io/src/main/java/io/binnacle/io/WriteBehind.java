package io.binnacle.io;

import java.io.Closeable;
import java.io.Flushable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/**
 * Syncs a growing file step by step on another thread, so that the disk works while its one writer goes on. At most two
 * steps are unsynced. The last, partial step is not synced.
 */
public final class WriteBehind implements Closeable {
    /** For a disk that no member is using. Beside one, take {@link GradualOutput#STEP_BYTES}. */
    public static final int LARGE_STEP_BYTES = 32 << 20;

    private final Flushable sync;
    private final int stepBytes;
    private final OrderedTasks<Flushable> syncs = new OrderedTasks<>("sync", 1);
    private long unsyncedBytes;

    /** The path names the file in a failure. */
    public WriteBehind(Path path, FileChannel file, int stepBytes) {
        this(
                () -> {
                    try {
                        file.force(false);
                    } catch (IOException failed) {
                        throw SystemDisk.named("fdatasync", path, failed);
                    }
                },
                stepBytes);
    }

    public WriteBehind(Flushable sync, int stepBytes) {
        this.sync = sync;
        this.stepBytes = stepBytes;
    }

    /** Counts written bytes. At the end of a step, waits for the sync of the one before. */
    public void wrote(long bytes) throws IOException {
        unsyncedBytes += bytes;
        if (unsyncedBytes < stepBytes) return;
        unsyncedBytes = 0;
        await();
        syncs.submit(() -> {
            sync.flush();
            return sync;
        });
    }

    private void await() throws IOException {
        if (syncs.pending() > 0) syncs.next();
    }

    /** Throws if the last sync has failed, since Linux may not tell a later one. */
    @Override
    public void close() throws IOException {
        try (syncs) {
            await();
        }
    }
}
