package io.binnacle.backend;

import io.binnacle.base.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The file exactly as of one entry: it includes that entry and all earlier ones, and nothing later. Costs one commit
 * and pins its pages until closed. Thread-safe.
 */
public interface Checkpoint extends AutoCloseable {

    /** The maximum number of open checkpoints per backend; any further one fails immediately. */
    int OPEN_MAX = 64;

    /** The lifecycle states of a checkpoint. */
    enum State {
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

    /** Index of the entry. */
    long index();

    /** Term of the entry. */
    long term();

    State state();

    /**
     * Runs the action once, when the state leaves {@link State#WAITING}: either immediately on the calling thread or
     * later on the committer thread. The action must not throw or block.
     */
    void onSettled(Runnable action);

    /** The length of the database image in bytes. The checkpoint must be ready. */
    long lengthBytes();

    /**
     * Copies the database image starting at {@code offset} until the target is full or the image ends. The checkpoint
     * must be ready.
     *
     * @return the number of bytes copied
     */
    int copyTo(long offset, ByteBuffer target) throws IOException;

    /** The names of all buckets in the file, in order. The checkpoint must be ready. */
    List<Bytes> bucketNames();

    /**
     * Visits the pairs of the named bucket, starting at a key. Used for hashes, which cover whatever the file contains.
     * The checkpoint must be ready.
     *
     * @param to null for no upper bound
     */
    void scan(Bytes bucketName, Bytes from, @Nullable Bytes to, BackendView.ScanVisitor visitor);

    /** Releases the pages. Idempotent. May be called before the checkpoint is ready; the commit still happens. */
    @Override
    void close();
}
