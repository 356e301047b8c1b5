package io.binnacle.member.replication.transport.http;

import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.Offload;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The directory for received databases, which are named {@code tmpN} during the transfer and {@code %016x.snap.db} once
 * durable. Files left by a stop mid-transfer are removed at the next startup. Thread-safe.
 */
public final class SnapshotFolder {

    /** Maximum concurrent incoming databases. */
    private static final int RECEIPTS_MAX = 2;

    private final Disk disk;
    private final Path folder;
    private final Offload offload;
    private final AtomicInteger open = new AtomicInteger();
    private final AtomicLong made = new AtomicLong();

    /** Takes the member's snapshot directory, which must exist by the time the first snapshot arrives. */
    public SnapshotFolder(Disk disk, Path folder, Offload offload) {
        this.disk = disk;
        this.folder = folder;
        this.offload = offload;
    }

    /** Starts receiving a database. Returns null if too many transfers are in progress. */
    @Nullable
    SnapshotReceipt begin(long index, int pieceBytes, SnapshotReceipt.Watcher watcher) {
        if (open.incrementAndGet() > RECEIPTS_MAX) {
            open.decrementAndGet();
            return null;
        }
        return new SnapshotReceipt(
                disk,
                folder.resolve("tmp" + made.incrementAndGet()),
                folder.resolve(DataLayout.receivedName(index)),
                pieceBytes,
                offload,
                watcher,
                open::decrementAndGet);
    }
}
