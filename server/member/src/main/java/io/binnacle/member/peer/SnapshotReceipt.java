package io.binnacle.member.peer;

import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.Offload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One database that comes in: pieces are queued by the connection's loop and written by one off-loaded task at a time.
 * It ends in exactly one way: durable under its name, or gone.
 */
final class SnapshotReceipt {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceipt.class);
    private static final int WAITING_BYTES_HIGH = 4 << 20; // that are not written yet, before there must be no more
    private static final int WAITING_BYTES_LOW = 1 << 20;
    /**
     * Synced in between, beside the writing, so that neither the end nor the log's own syncs wait for a whole large
     * database. A smaller one is here sooner without, and is read while the disk writes it.
     */
    private static final long SYNC_BYTES = 512L << 20;
    /** How much may be written ahead of that before the writing waits for it. */
    private static final long UNSYNCED_BYTES_MAX = 2 * SYNC_BYTES;

    /** Hears how it goes, on the off-loaded thread. */
    interface Watcher {
        /** All is written, to a file that is not durable yet. */
        void written(Path temporaryFile);

        /** There may be more pieces again, after one that was too much. */
        void room();

        /** It ended; bytes in all. A null failure means that the database is durable. */
        void ended(long bytes, @Nullable String failure);
    }

    /** Bytes in somebody's memory, and what gives it back. */
    private record Piece(ByteBuffer bytes, Runnable release) {}

    private final Disk disk;
    private final Path temporary;
    private final Path target;
    private final Offload offload;
    private final Watcher watcher;
    private final Runnable released;
    private final ArrayDeque<Piece> pieces = new ArrayDeque<>(); // guarded by itself, as the next five
    private int waitingBytes;
    private boolean full; // and the watcher will hear of room
    private boolean running;
    private boolean complete;
    private boolean abandoned;
    private @Nullable DiskFile file; // of the running task, as the rest
    private long length;
    private volatile long synced; // up to here, or begun to be; written by whoever syncs
    private volatile boolean syncing; // beside the running task
    // by a sync beside it: a later one may hold good again, without what was lost
    private volatile @Nullable IOException lost;
    private boolean over;

    SnapshotReceipt(Disk disk, Path temporary, Path target, Offload offload, Watcher watcher, Runnable released) {
        this.disk = disk;
        this.temporary = temporary;
        this.target = target;
        this.offload = offload;
        this.watcher = watcher;
        this.released = released;
    }

    /**
     * Takes the next piece, and gives its memory back when it is written; whether there must be no more before the
     * watcher hears of room.
     */
    boolean write(ByteBuffer bytes, Runnable release) {
        synchronized (pieces) {
            pieces.add(new Piece(bytes, release));
            waitingBytes += bytes.remaining();
            full |= waitingBytes > WAITING_BYTES_HIGH;
            runUnlessRunning();
            return full;
        }
    }

    /** There are no more pieces. */
    void complete() {
        synchronized (pieces) {
            complete = true;
            runUnlessRunning();
        }
    }

    /** Nobody wants it any more; after its end without effect. */
    void abandon() {
        synchronized (pieces) {
            abandoned = true;
            runUnlessRunning();
        }
    }

    private void runUnlessRunning() {
        if (running) return;
        running = true;
        offload.run(this::work);
    }

    private void work() {
        while (true) {
            Piece piece;
            boolean room;
            boolean last;
            boolean drop;
            synchronized (pieces) {
                piece = pieces.poll();
                if (piece != null) waitingBytes -= piece.bytes().remaining();
                room = full && waitingBytes < WAITING_BYTES_LOW;
                full &= !room;
                drop = abandoned || over;
                last = piece == null && (complete || drop);
                if (piece == null && (over || !last)) {
                    running = false;
                    return;
                }
            }
            try {
                if (drop) {
                    end("abandoned");
                } else if (piece != null) {
                    append(piece.bytes());
                } else {
                    finish();
                    end(null);
                }
            } catch (IOException failed) {
                end(String.valueOf(failed.getMessage()));
            } finally {
                if (piece != null) piece.release().run();
            }
            if (room) watcher.room();
        }
    }

    private void append(ByteBuffer piece) throws IOException {
        checkSynced();
        DiskFile to = file;
        if (to == null) {
            to = disk.open(temporary, Disk.Open.CREATE_OR_TRUNCATE);
            file = to;
        }
        int bytes = piece.remaining();
        to.write(length, piece);
        length += bytes;
        long unsynced = length - synced;
        if (unsynced >= UNSYNCED_BYTES_MAX) {
            to.datasync();
            synced = length;
        } else if (unsynced >= SYNC_BYTES && !syncing) {
            syncing = true;
            long upTo = length;
            offload.run(() -> syncBeside(upTo));
        }
    }

    private void checkSynced() throws IOException {
        IOException failed = lost;
        if (failed != null) throw failed;
    }

    /** Has a file of its own, since syncs and writes of one may not meet. */
    private void syncBeside(long upTo) {
        try (DiskFile same = disk.open(temporary, Disk.Open.WRITE)) {
            same.datasync();
            synced = Math.max(synced, upTo);
        } catch (IOException failed) {
            lost = failed;
        } finally {
            syncing = false;
        }
    }

    private void finish() throws IOException {
        // an empty one: the next reader says so
        if (file == null) file = disk.open(temporary, Disk.Open.CREATE_OR_TRUNCATE);
        DiskFile whole = Check.present(file);
        watcher.written(temporary);
        whole.sync();
        checkSynced();
        whole.close();
        file = null;
        disk.rename(temporary, target);
        disk.syncDirectory(Check.present(target.getParent()));
    }

    private void end(@Nullable String failure) {
        if (over) return;
        over = true;
        if (failure != null) remove();
        released.run();
        watcher.ended(length, failure);
    }

    private void remove() {
        try {
            if (file != null) file.close();
            file = null;
            if (disk.exists(temporary)) disk.delete(temporary);
        } catch (IOException left) {
            LOG.atWarn()
                    .addKeyValue("path", temporary.toString())
                    .addKeyValue("error", left.getMessage())
                    .log("a temporary snapshot file could not be removed");
        }
    }
}
