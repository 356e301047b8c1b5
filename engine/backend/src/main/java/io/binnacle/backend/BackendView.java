package io.binnacle.backend;

import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * An immutable point-in-time view of all buckets. Any number of threads may read it, provided each holds a reference.
 * Reads take no locks and never wait for a commit.
 *
 * <p>The keys {@link MetaKeys#CONSISTENT_INDEX} and {@link MetaKeys#TERM} are written by the backend itself and are
 * stale in a view; use {@link Backend#consistentIndex()} instead.
 *
 * <p>Every read method throws {@link io.binnacle.bolt.BoltException} on a disk failure or a corrupt page, with the
 * problem and its location in the message.
 */
public interface BackendView {

    /**
     * Acquires another reference.
     *
     * @return false if the view has been fully released; the caller should retry with the newest view
     */
    boolean acquire();

    /** Releases one reference. The view must not be used without holding one. */
    void release();

    /** The value of a key; null if there is none. */
    @Nullable
    Bytes get(Bucket bucket, Bytes key);

    /**
     * Visits the pairs with {@code from <= key < to} in ascending key order, until the visitor returns false.
     *
     * @param to null for no upper bound
     */
    void scan(Bucket bucket, Bytes from, @Nullable Bytes to, ScanVisitor visitor);

    /**
     * Like {@link #scan}, but the visitor must not retain keys or values, since their memory is reused. For callers
     * that read a whole bucket but need little of it. It does not fill the cache with a large file.
     */
    void pass(Bucket bucket, Bytes from, @Nullable Bytes to, ScanVisitor visitor);

    /**
     * Returns a reader for looking up many values in {@link Bucket#KEY} by revision. It remembers its position, so
     * nearby revisions cost less than a full search. Use it from one thread, while holding the view.
     */
    RevisionReader revisions();

    /**
     * Whether some page of the file was lately found not to be in memory, so that reads may wait for the disk. A file
     * with a damaged page counts as wholly cold: a request then loads its values first, and so meets the damage before
     * its response has begun or its write is in the log.
     */
    boolean isCold();

    /** Receives the pairs of a scan. */
    @FunctionalInterface
    interface ScanVisitor {
        /** Accepts one pair, which a visitor passed to {@link #scan} may retain. Returns true to continue. */
        boolean accept(Bytes key, Bytes value);
    }

    /** Reads values of revisions that are not tombstones. */
    interface RevisionReader {
        /** The encoded {@code KeyValue} stored under the revision; null if there is none. */
        @Nullable
        Bytes value(long main, long sub);

        /** Whether the value can be read without waiting for the disk. */
        boolean isCached(long main, long sub);
    }
}
