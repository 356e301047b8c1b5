package io.binnacle.io;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * Returns a file's space to the file system in steps. A file system that issues discards stalls the syncs of all files
 * while it frees space: a fifth of a second for a whole log segment.
 */
public final class GradualShrink {

    /** The most that one step should free. */
    public static final long STEP_BYTES = 8 << 20;

    private GradualShrink() {}

    /**
     * Truncates a file towards {@code target} by at most {@code stepBytes} and returns its new length.
     *
     * @param sync whether to sync, which keeps the file system from merging this step with the next
     */
    public static long step(DiskFile file, long target, long stepBytes, boolean sync) throws IOException {
        long length = Math.max(target, file.size() - stepBytes);
        file.truncate(length);
        if (sync) file.sync();
        return length;
    }

    /** Deletes a file, if it exists; its readers see it shrink. An interrupted thread skips the steps. */
    public static void delete(Disk disk, Path file) throws IOException {
        try (DiskFile held = disk.open(file, Disk.Open.WRITE)) {
            disk.delete(file);
            if (!Thread.currentThread().isInterrupted()) drain(held);
        } catch (NoSuchFileException gone) {
            // Perhaps another thread was first.
        }
    }

    /** Shrinks a deleted file until closing it frees no more than one step. */
    public static void drain(DiskFile deleted) throws IOException {
        long length = deleted.size();
        while (length > STEP_BYTES) length = step(deleted, 0, STEP_BYTES, true);
    }
}
