package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.io.Clock;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The handoff between the apply thread, which fills the active buffer, and the committer, which takes sealed buffers.
 * The monitor is held only for a few assignments and never during I/O, so neither thread waits for the other's work.
 *
 * <p>The active buffer is handed over only between entries: while {@code entryOpen} is set, the apply thread owns it
 * exclusively and it must not be sealed.
 */
final class BufferQueue {
    private final BackendConfig config;
    /**
     * Checkpoints still open. {@link #checkpoint} increments it and fails those beyond {@link Checkpoint#OPEN_MAX};
     * each checkpoint decrements it once, from any thread.
     */
    private final AtomicInteger openCheckpoints = new AtomicInteger();
    /** Total bytes ever buffered. Written only by the apply thread. */
    private final AtomicLong writtenBytes = new AtomicLong();

    /**
     * The part of {@link #writtenBytes} that has left the buffers, so never more than that. Advanced by the holder of
     * the file: in {@link #committed}, or in {@link #restart}, which discards the rest.
     */
    private final AtomicLong committedBytes = new AtomicLong();
    /**
     * The buffer that receives writes; its last index is the applied index. Only the apply thread fills it, but either
     * thread may seal and replace it between entries.
     */
    private WriteBuffer active;
    /**
     * Whether an entry is partly written. The apply thread sets it on the entry's first write and clears it at its end.
     */
    private boolean entryOpen;
    /**
     * Whether the committer knows the active buffer's deadline, or has been woken to ask for it. Set at the end of an
     * entry; cleared for each new buffer and when the committer asks in the middle of an entry.
     */
    private boolean deadlineKnown;
    /**
     * Frozen buffers in log order. {@link #seal} appends; {@link #committed} removes from the front in the same step
     * that replaces {@link #pin}, so a view never misses a write.
     */
    private final Deque<WriteBuffer> sealed = new ArrayDeque<>();
    /**
     * The newest committed file state, on which views layer the buffers. The queue holds one reference to it. Replaced
     * only by the holder of the file.
     */
    private FilePin pin;
    /** The last entry whose writes may be committed. */
    private long commitLimit = Long.MAX_VALUE;

    /** The live bytes of {@link #pin} less {@link #committedBytes}; written under the monitor. */
    private volatile long usedOffset;
    /** The number of times {@link #pin} has been replaced; written under the monitor. */
    private volatile long fileStates;
    /**
     * Whether a thread holds the file; at most one does. Set by {@link #take} or a claim and cleared by {@link #idle}.
     * Stays set once the file is closed.
     */
    private boolean busy;
    /** No more work is accepted: the disk failed or the backend was closed. Set for good by {@link #end}. */
    private boolean ended;
    /** The file can no longer be claimed. Set for good by {@link #close}. */
    private boolean closed;
    /** The closing action that {@link #close} left for {@link #idle} to run; non-null only while {@link #busy}. */
    private @Nullable Runnable last;

    /** Takes ownership of one reference to the pin. */
    BufferQueue(BackendConfig config, FilePin pin) {
        this.config = config;
        this.pin = pin;
        this.usedOffset = pin.liveBytes();
        this.active = new WriteBuffer(pin.index(), pin.term());
    }

    // Called by the apply thread.

    /** Writes to the active buffer. */
    void write(Bucket bucket, Bytes key, Bytes value, Clock clock) {
        if (!entryOpen) openEntry(clock.nanoTime());
        writtenBytes.setRelease(writtenBytes.getPlain() + active.write(bucket, key, value));
    }

    void write(Bytes revisionKey, LazyValue value, Clock clock) {
        if (!entryOpen) openEntry(clock.nanoTime());
        writtenBytes.setRelease(writtenBytes.getPlain() + active.write(revisionKey, value));
    }

    private synchronized void openEntry(long nowNanos) {
        Check.that(!ended, "write to a closed or failed backend");
        entryOpen = true;
        if (active.isEmpty()) active.dirtySinceNanos(nowNanos);
    }

    void entryApplied(long index, long term, long nowNanos) {
        boolean wake;
        synchronized (this) {
            Check.that(index >= active.lastIndex(), "entry %d ends after entry %d", index, active.lastIndex());
            active.entryEnded(index, term);
            entryOpen = false;
            boolean handedOver = active.bytes() >= config.sizes().sealBytes()
                    || active.writes() >= config.sealWrites()
                    || isDue(nowNanos);
            wake = handedOver || (!deadlineKnown && !active.isEmpty());
            if (wake) deadlineKnown = true;
            if (handedOver) seal();
        }
        if (wake) config.committerWaker().wake();
    }

    void maintained(long nowNanos) {
        entryApplied(active.lastIndex(), active.lastTerm(), nowNanos); // this thread is their only writer
    }

    synchronized long appliedIndex() {
        return active.lastIndex();
    }

    synchronized LayeredView view() {
        boolean written = !active.isEmpty();
        WriteBuffer.Layer[] layers = new WriteBuffer.Layer[sealed.size() + (written ? 1 : 0)];
        int at = 0;
        if (written) layers[at++] = active.capture();
        for (Iterator<WriteBuffer> newest = sealed.descendingIterator(); newest.hasNext(); ) {
            WriteBuffer buffer = newest.next();
            if (!buffer.isEmpty()) layers[at++] = buffer.capture();
        }
        Check.that(pin.acquire(), "the latest file snapshot is already released");
        return new LayeredView(at == layers.length ? layers : Arrays.copyOf(layers, at), pin);
    }

    int openCheckpoints() {
        return openCheckpoints.get();
    }

    Checkpoint checkpoint() {
        boolean tooMany = openCheckpoints.incrementAndGet() > Checkpoint.OPEN_MAX;
        Checkpoint checkpoint;
        synchronized (this) {
            Check.that(!entryOpen, "checkpoint requested in the middle of an entry");
            checkpoint = new Checkpoint(active.lastIndex(), openCheckpoints);
            if (ended || tooMany) {
                checkpoint.fail();
            } else if (active.isEmpty() && sealed.isEmpty() && pin.index() == active.lastIndex()) {
                checkpoint.ready(pin);
            } else {
                active.checkpoints().add(checkpoint);
                seal();
            }
        }
        config.committerWaker().wake();
        return checkpoint;
    }

    // Called by the log's writer.

    void commitUpTo(long index) {
        boolean released;
        synchronized (this) {
            WriteBuffer oldest = sealed.peek();
            released = oldest != null && !mayCommit(oldest) && oldest.lastIndex() <= index;
            commitLimit = index;
        }
        if (released) config.committerWaker().wake();
    }

    /** A received file may be ahead of the limit already. Call with the monitor held. */
    private boolean mayCommit(WriteBuffer buffer) {
        return buffer.lastIndex() <= Math.max(commitLimit, pin.index());
    }

    // Called by the committer.

    /**
     * Takes the oldest buffers for one transaction, up to the size limit, the commit limit, the next checkpoint or the
     * next lazy buffer. If any are returned, the caller must finish with {@link #committed} or {@link #idle()}. Returns
     * an empty list if another thread has claimed the file.
     */
    synchronized List<WriteBuffer> take(long nowNanos, boolean all) {
        if (ended || busy) return List.of();
        if (!entryOpen && !active.isEmpty() && (all || isDue(nowNanos))) seal();
        List<WriteBuffer> batch = new ArrayList<>();
        long bytes = 0;
        for (WriteBuffer next : sealed) {
            if (!mayCommit(next)
                    || (!batch.isEmpty()
                            && bytes + next.bytes() > config.sizes().commitBytesMax())) break;
            batch.add(next);
            bytes += next.bytes();
            if (!next.checkpoints().isEmpty() || next.isLazy()) break;
        }
        busy = !batch.isEmpty();
        return Collections.unmodifiableList(batch);
    }

    /**
     * Records that the oldest buffers are committed. Takes ownership of one reference to the new file state and
     * releases the old one.
     */
    void committed(List<WriteBuffer> batch, FilePin newest) {
        FilePin old;
        synchronized (this) {
            long bytes = 0;
            for (WriteBuffer buffer : batch) {
                Check.that(sealed.remove() == buffer, "buffers were committed out of order");
                bytes += buffer.bytes();
            }
            committedBytes.setRelease(committedBytes.getPlain() + bytes);
            old = pin;
            stand(newest);
        }
        old.release();
    }

    /** Claims the file for work other than committing buffers; returns false if the file is unavailable. */
    synchronized boolean claim() {
        if (ended || busy) return false;
        busy = true;
        return true;
    }

    /** Releases the file after a claim or a batch. */
    void idle() {
        Runnable closing;
        synchronized (this) {
            closing = last;
            last = null;
            busy = closing != null;
            notifyAll();
        }
        if (closing != null) closing.run();
    }

    /**
     * The monotonic time by which the active buffer must be sealed. There is no deadline while an entry is in progress;
     * the end of the entry wakes the committer.
     */
    synchronized long nextDeadlineNanos() {
        if (entryOpen) deadlineKnown = false;
        if (ended || entryOpen || active.isEmpty()) return Long.MAX_VALUE;
        return active.dirtySinceNanos() + config.sealNanos();
    }

    // Called when closing or replacing the backend.

    /** Waits until the file is idle and claims it. Waits for at most one commit. */
    synchronized void claimWaiting() throws InterruptedException {
        while (busy && !closed) wait();
        if (closed) throw new IllegalStateException("the backend is closed");
        busy = true;
    }

    /**
     * Rejects further claims and closes the file, either immediately or on the claiming thread once its work is done.
     */
    void close(Runnable closing) {
        synchronized (this) {
            closed = true;
            notifyAll();
            if (busy) {
                last = closing;
                return;
            }
            busy = true;
        }
        closing.run();
    }

    /** Drops all uncommitted writes and switches to another file, taking ownership of one reference to its pin. */
    void restart(FilePin newest) {
        dropBuffers(newest.index(), newest.term());
        FilePin old;
        synchronized (this) {
            old = pin;
            stand(newest);
        }
        old.release();
    }

    /** Stops accepting work and fails all pending checkpoints. */
    void end() {
        synchronized (this) {
            if (ended) return;
            ended = true;
            notifyAll();
        }
        failCheckpoints();
    }

    /** The latest committed state. No reference is acquired for the caller. */
    synchronized FilePin pin() {
        return pin;
    }

    private void dropBuffers(long index, long term) {
        failCheckpoints();
        synchronized (this) {
            sealed.clear();
            begin(index, term);
            entryOpen = false;
            committedBytes.setRelease(writtenBytes.get());
        }
    }

    private void failCheckpoints() {
        List<Checkpoint> waiting = new ArrayList<>();
        synchronized (this) {
            for (WriteBuffer buffer : sealed) waiting.addAll(buffer.checkpoints());
        }
        waiting.forEach(Checkpoint::fail); // outside the monitor: their actions may call back
    }

    long uncommittedBytes() {
        return Math.max(0, writtenBytes.getAcquire() - committedBytes.getAcquire());
    }

    /** The live bytes of the file plus the uncommitted ones. A commit moves bytes between the two in one step. */
    long usedBytes() {
        return usedOffset + writtenBytes.getAcquire();
    }

    private boolean isDue(long nowNanos) {
        return !active.isEmpty() && nowNanos - active.dirtySinceNanos() >= config.sealNanos();
    }

    /** Call with the monitor held. */
    private synchronized void stand(FilePin newest) {
        pin = newest;
        recount();
        fileStates = fileStates + 1;
    }

    /** Takes note of the file's live bytes. */
    synchronized void recount() {
        usedOffset = pin.liveBytes() - committedBytes.getPlain();
    }

    /** The number of times the file state underlying views has changed. */
    long fileStates() {
        return fileStates;
    }

    /** Call with the monitor held, and only between entries. */
    private void seal() {
        var unused = active.capture(); // freezes the buffer
        sealed.add(active);
        begin(active.lastIndex(), active.lastTerm());
    }

    /** Call with the monitor held. */
    private void begin(long index, long term) {
        active = new WriteBuffer(index, term);
        deadlineKnown = false;
    }
}
