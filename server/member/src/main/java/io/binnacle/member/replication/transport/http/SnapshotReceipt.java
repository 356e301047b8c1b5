package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Check;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.GradualShrink;
import io.binnacle.io.Offload;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one incoming database to disk. The connection's event loop queues chunks, and one offloaded task at a time
 * writes them. The file ends up either durable under its final name or deleted.
 */
final class SnapshotReceipt {

    private static final Logger LOG = LoggerFactory.getLogger(SnapshotReceipt.class);
    /** The failure of a transfer that was cancelled. */
    static final String ABANDONED = "abandoned";

    /** More unwritten pieces than this trigger backpressure, which lasts until less than one is left. */
    private static final long WAITING_PIECES_MAX = 4;
    /** A database of up to this many pieces is synced only at its end, and read meanwhile. */
    private static final long SMALL_PIECES = 64;
    /** Beyond that size, the pieces between syncs. A long sync would hold up the log's syncs, and the sender. */
    private static final long SYNC_PIECES = 8;

    /** A progress listener, called on the offload thread. */
    interface Watcher {
        /** All of a small database has been written, but the file is not durable yet. */
        void written(Path temporaryFile);

        /** Backpressure has cleared, so more chunks may be queued. */
        void room();

        /** The transfer ended after this many bytes. A null failure means that the database is durable. */
        void ended(long bytes, @Nullable String failure);
    }

    /** A borrowed buffer and the callback that releases it. */
    private record Piece(ByteBuffer bytes, Runnable release) {}

    private final Disk disk;
    private final Path temporary;
    private final Path target;
    private final int pieceBytes;
    private final Offload offload;
    private final Watcher watcher;
    private final Runnable released;
    private final ArrayDeque<Piece> pieces = new ArrayDeque<>(); // guards itself and the next five fields
    private int waitingBytes;
    private boolean full; // the watcher is notified when this clears
    private boolean running;
    private boolean complete;
    private boolean abandoned;
    private @Nullable DiskFile file; // owned by the running task, as are the fields below
    private long length;
    private long synced;
    private boolean written;
    private boolean over;

    SnapshotReceipt(
            Disk disk,
            Path temporary,
            Path target,
            int pieceBytes,
            Offload offload,
            Watcher watcher,
            Runnable released) {
        this.disk = disk;
        this.temporary = temporary;
        this.target = target;
        this.pieceBytes = pieceBytes;
        this.offload = offload;
        this.watcher = watcher;
        this.released = released;
    }

    /**
     * Queues a chunk and releases its buffer once written. Returns true if the caller must pause until the watcher is
     * notified that there is space.
     */
    boolean write(ByteBuffer bytes, Runnable release) {
        synchronized (pieces) {
            pieces.add(new Piece(bytes, release));
            waitingBytes += bytes.remaining();
            full |= waitingBytes > WAITING_PIECES_MAX * pieceBytes;
            runUnlessRunning();
            return full;
        }
    }

    /** Signals that there are no more chunks. */
    void complete() {
        synchronized (pieces) {
            complete = true;
            runUnlessRunning();
        }
    }

    /** Cancels the transfer. Does nothing if it has already ended. */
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
                room = full && waitingBytes < pieceBytes;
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
                    end(ABANDONED);
                } else if (piece != null) {
                    append(piece.bytes());
                } else if (!written) {
                    written();
                    offload.run(this::work); // a task of its own, so that a single thread reads before it syncs
                    return;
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
        DiskFile to = file;
        if (to == null) {
            to = disk.open(temporary, Disk.Open.CREATE_OR_TRUNCATE);
            file = to;
        }
        int bytes = piece.remaining();
        to.write(length, piece);
        length += bytes;
        if (isLarge() && length - synced >= SYNC_PIECES * pieceBytes) {
            to.datasync();
            synced = length;
        }
    }

    private boolean isLarge() {
        return length > SMALL_PIECES * pieceBytes;
    }

    private void written() throws IOException {
        // empty database; the next reader reports it
        if (file == null) file = disk.open(temporary, Disk.Open.CREATE_OR_TRUNCATE);
        written = true;
        if (!isLarge()) watcher.written(temporary);
    }

    private void finish() throws IOException {
        DiskFile whole = Check.present(file);
        whole.sync();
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
            if (isLarge()) {
                GradualShrink.delete(disk, temporary); // a small one may have a reader, and must not shrink
            } else if (disk.exists(temporary)) {
                disk.delete(temporary);
            }
        } catch (IOException left) {
            LOG.atWarn()
                    .addKeyValue("path", temporary.toString())
                    .addKeyValue("error", left.getMessage())
                    .log("a temporary snapshot file could not be removed");
        }
    }
}
