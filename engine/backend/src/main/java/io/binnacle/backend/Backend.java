package io.binnacle.backend;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltException;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.Agent;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The buckets of one member. Writes are grouped by log entry and become durable in whole entries, in order, together
 * with the index of the last entry they cover.
 *
 * <p>The write methods, {@link #view()}, {@link #checkpoint()} and {@link #replace} are confined to the apply thread.
 * The {@link #committer()} agent runs on a single thread, dedicated or shared. Everything else is thread-safe. Only
 * {@link #replace} and {@link #close()} block on the disk.
 */
public interface Backend extends AutoCloseable {

    int KEY_BYTES_MAX = BoltWriter.KEY_BYTES_MAX;

    /**
     * Sets a key of 1 to {@link #KEY_BYTES_MAX} bytes. The write is visible in the next {@link #view()} and becomes
     * durable some time after the next {@link #entryApplied}.
     */
    void put(Bucket bucket, Bytes key, Bytes value);

    /**
     * Sets a key of {@link Bucket#KEY} like {@link #put}, for an entry with very many of them. Neither the buffer nor
     * the commit keeps the value's bytes.
     */
    void putLazily(Bytes revisionKey, LazyValue value);

    /** Removes a key. A missing key is not an error. */
    void delete(Bucket bucket, Bytes key);

    /**
     * Marks the end of an entry. All writes since the last call belong to entries up to {@code index} and are committed
     * atomically. Repeat the last index for writes that belong to no entry, such as compaction. Use index 0 for writes
     * before the first entry; index 0 and term 0 are not stored.
     *
     * @param index the entry's index, never below that of the previous call or of the file
     */
    void entryApplied(long index, long term);

    /**
     * Marks the end of writes that belong to no entry, such as compaction, so they can be committed as if the last
     * entry had made them. The index and term are unchanged. Apply thread only.
     */
    void maintained();

    /**
     * The index passed to the last {@link #entryApplied}, or the file's index when it was opened. Apply thread only.
     */
    long appliedIndex();

    /**
     * Returns an immutable view of all writes so far. Cheap enough to create once per batch of entries. The caller
     * holds one reference and must {@link BackendView#release()} it after publishing the next view.
     */
    BackendView view();

    /**
     * Requests a checkpoint of the file as of the current entry. There must be no writes since the last
     * {@link #entryApplied}. If {@value Checkpoint#OPEN_MAX} are already open, the new one fails immediately.
     */
    Checkpoint checkpoint();

    /**
     * Installs a received database as the new state. {@code file} is renamed over the database, uncommitted writes are
     * discarded, and open checkpoints that were not ready become {@link Checkpoint.State#FAILED}. Views of the old
     * state stay readable until released. Afterwards, {@link #appliedIndex()} is the new file's consistent index.
     * Blocks on the disk; a committer on another thread may finish its current commit but must not otherwise run
     * concurrently.
     *
     * @throws java.io.UncheckedIOException if the file cannot be renamed or opened, which is fatal to the member
     */
    void replace(Path file);

    /**
     * Installs a received database that another backend already has open, possibly under a different name.
     *
     * @param opened that backend, which must be unmodified and not used elsewhere; this call closes it
     * @param fileKey the key that uniquely identifies its file
     * @return true if this backend took over the file held by {@code opened}; false if {@code file} had become a
     *     different file and was opened afresh
     */
    boolean replace(Path file, Backend opened, Object fileKey);

    /**
     * The agent that commits buffers to the file and syncs them. It throws once on a disk failure, and commits nothing
     * after that.
     */
    Agent committer();

    /**
     * Whether uncommitted bytes have reached their limit. The apply thread takes no more entries while this is true.
     */
    boolean full();

    /**
     * Holds back the commits and checkpoints of entries after this index, until a later call raises it. The file must
     * never get ahead of the log. Without a call there is no limit. Called by one thread at a time.
     */
    void commitUpTo(long index);

    /** Logical size of the file in bytes, as committed (what etcd calls size). */
    long sizeBytes();

    /** Bytes of {@link #sizeBytes()} that hold live pages. */
    long sizeInUseBytes();

    /** The bytes in pages that hold committed data, plus {@link #uncommittedBytes()}. Counts no write twice. */
    long usedBytes();

    /** Bytes written and not yet committed: keys, values and a fixed cost for each. */
    long uncommittedBytes();

    /** Index of the last entry that is durable in the file; 0 if none. */
    long consistentIndex();

    /** Term of that entry; 0 if none is stored. */
    long consistentTerm();

    /**
     * A value that changes with each commit, after which new views use the newer file state. Holders of a view should
     * then refresh it, since the old state's pages and buffers are retained until its last view is released. Always 0
     * if views are not backed by a file. Thread-safe.
     */
    long fileStates();

    /** The bytes in pages of the file that have no checksum yet. Thread-safe. */
    long unsummedBytes();

    /** The damaged page that a reader or the scrub has met last, until a whole pass finds none. Thread-safe. */
    @Nullable
    BoltException damage();

    /** Commit timings. */
    BackendCounts counts();

    /** The number of file states being read, including the newest. Thread-safe. */
    int openStates();

    /** The number of checkpoints that are open, each of which pins a state of the file. Thread-safe. */
    int openCheckpoints();

    /** Whether defragmentation is in progress. Thread-safe. */
    boolean defragmenting();

    /**
     * Reads all pairs of {@link Bucket#KEY} in order, while nothing is written. A file's free pages are found in the
     * same pass, and count as used until then. The visitor must not keep a key or value, and may throw to end the pass.
     */
    default void load(BiConsumer<Bytes, Bytes> visitor) {
        BackendView view = view();
        try {
            view.pass(Bucket.KEY, Bytes.EMPTY, null, (key, value) -> {
                visitor.accept(key, value);
                return true;
            });
        } finally {
            view.release();
        }
    }

    /** Starts reclaiming free space online, or returns the job already in progress. */
    DefragmentJob defragment();

    /** Stops committing, and closes the file when the last view is released. Idempotent. */
    @Override
    void close();
}
