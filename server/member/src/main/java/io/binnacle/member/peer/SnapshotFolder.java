package io.binnacle.member.peer;

import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Where received databases are put: {@code tmpN} while they come, {@code %016x.snap.db} when they are durable. What an
 * end in between leaves is removed at the next start. Safe for all threads.
 */
public final class SnapshotFolder {

    /** Databases that may come at once. */
    private static final int RECEIPTS_MAX = 2;

    private final Disk disk;
    private final Path folder;
    private final Offload offload;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong made = new AtomicLong();

    /** The folder of a member's snapshots, which exists when the first one comes. */
    public SnapshotFolder(Disk disk, Path folder, Offload offload) {
        this.disk = disk;
        this.folder = folder;
        this.offload = offload;
    }

    /** Begins to receive a database; null if too many come already. */
    @Nullable
    SnapshotReceipt begin(long index, SnapshotReceipt.Watcher watcher) {
        if (open.incrementAndGet() > RECEIPTS_MAX) {
            open.decrementAndGet();
            return null;
        }
        return new SnapshotReceipt(
                disk,
                folder.resolve("tmp" + made.incrementAndGet()),
                folder.resolve(String.format("%016x.snap.db", index)),
                offload,
                watcher,
                open::decrementAndGet);
    }
}
