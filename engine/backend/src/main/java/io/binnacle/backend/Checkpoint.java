package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.bolt.BoltBucket;
import io.binnacle.bolt.BoltCursor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The file exactly as of one entry: it includes that entry and all earlier ones, and nothing later. Costs one commit
 * and pins its pages until closed. It is queued on the buffer it terminates, then pins the file state produced by that
 * buffer's commit. Each change of its state happens at most once. Thread-safe.
 */
public final class Checkpoint implements AutoCloseable {

    /** The maximum number of open checkpoints per backend; any further one fails immediately. */
    public static final int OPEN_MAX = 64;

    /** The lifecycle states of a checkpoint. */
    public enum State {
        /** Not yet committed. */
        WAITING,
        /** Committed and readable. */
        READY,
        /**
         * Will never be ready: the disk failed, the backend was closed or replaced first, or too many checkpoints are
         * open.
         */
        FAILED,
        /** Released. */
        CLOSED
    }

    private final long index;
    private final AtomicInteger open;
    private final SettleAction action = new SettleAction();
    private State state = State.WAITING;
    private @Nullable FilePin held;

    /** The checkpoint is counted in {@code open} until it is closed. */
    Checkpoint(long index, AtomicInteger open) {
        this.index = index;
        this.open = open;
    }

    /** Pins the file and marks the checkpoint ready. Does nothing if it is already closed. */
    void ready(FilePin committed) {
        synchronized (this) {
            if (state != State.WAITING) return;
            Check.that(
                    committed.index() == index,
                    "checkpoint of entry %d got a file of entry %d",
                    index,
                    committed.index());
            Check.that(committed.acquire(), "the latest file snapshot is already released");
            held = committed;
            state = State.READY;
        }
        action.settle();
    }

    void fail() {
        synchronized (this) {
            if (state != State.WAITING) return;
            state = State.FAILED;
        }
        action.settle();
    }

    private synchronized FilePin held() {
        FilePin now = held;
        if (now == null) throw new Check.BrokenInvariant("cannot read a checkpoint in state " + state);
        return now;
    }

    /** Index of the entry. */
    public long index() {
        return index;
    }

    public synchronized State state() {
        return state;
    }

    /**
     * Runs the action once, when the state leaves {@link State#WAITING}: either immediately on the calling thread or
     * later on the committer thread. The action must not throw or block.
     */
    public void onSettled(Runnable next) {
        action.add(next);
    }

    /** The length of the database image in bytes. The checkpoint must be ready. */
    public long lengthBytes() {
        return held().snapshot().lengthBytes();
    }

    /**
     * Copies the database image starting at {@code offset} until the target is full or the image ends. The checkpoint
     * must be ready.
     *
     * @return the number of bytes copied
     */
    public int copyTo(long offset, ByteBuffer target) {
        int before = target.position();
        held().snapshot().copyTo(offset, target);
        return target.position() - before;
    }

    /** The names of all buckets in the file, in order. The checkpoint must be ready. */
    public List<Bytes> bucketNames() {
        return held().snapshot().bucketNames();
    }

    /**
     * Visits the pairs of the named bucket from a key on, as {@link BackendView#pass} does. Used for hashes, which
     * cover whatever the file contains. The checkpoint must be ready.
     */
    public void pass(Bytes bucketName, Bytes from, BackendView.ScanVisitor visitor) {
        BoltBucket bucket = held().snapshot().bucket(bucketName);
        if (bucket == null) return;
        BoltCursor cursor = bucket.pass();
        if (cursor.seek(from)) cursor.rest(null, visitor::accept);
        cursor.finish();
    }

    /** Releases the pages. Idempotent. May be called before the checkpoint is ready; the commit still happens. */
    @Override
    public void close() {
        FilePin last;
        synchronized (this) {
            if (state == State.CLOSED) return;
            state = State.CLOSED;
            last = held;
            held = null;
        }
        open.getAndDecrement();
        if (last != null) last.release();
        action.settle();
    }
}
