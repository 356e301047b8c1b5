package io.binnacle.backend;

import io.binnacle.base.HeapShares;
import io.binnacle.io.Waker;
import java.util.function.Consumer;

/**
 * Settings for a {@link BoltBackend}.
 *
 * @param uncommittedBytesMax the limit on uncommitted bytes, at which {@link Backend#full()} becomes true
 * @param sealBytes the size at which a buffer is handed to the committer, at the end of the current entry
 * @param sealWrites the number of writes at which a buffer is likewise handed over
 * @param sealNanos the maximum time from a buffer's first write until it is handed over, between entries
 * @param commitBytesMax the size up to which buffers are merged into one transaction, to keep commits short
 * @param initialMapBytes the initial mapping size etcd would use, which determines how the file grows
 * @param defragmentPages the maximum number of pages moved per defragmentation step; a quarter as many leaves are
 *     packed at a time
 * @param committerWaker wakes the thread of {@link Backend#committer()}
 * @param committed called on the committer's thread after each commit makes new file pages available to readers. The
 *     publisher of views should take a new one soon, even if no entry was applied, since an old view pins pages
 * @param fatal called once, on the committer's thread, with the failure that stopped all commits
 */
public record BackendConfig(
        long uncommittedBytesMax,
        long sealBytes,
        long sealWrites,
        long sealNanos,
        long commitBytesMax,
        long initialMapBytes,
        int defragmentPages,
        Waker committerWaker,
        Waker committed,
        Consumer<Throwable> fatal) {

    public BackendConfig {
        if (uncommittedBytesMax <= 0) {
            throw new IllegalArgumentException("invalid uncommittedBytesMax: " + uncommittedBytesMax);
        }
        if (sealBytes <= 0 || sealBytes > uncommittedBytesMax) {
            throw new IllegalArgumentException("invalid sealBytes: " + sealBytes);
        }
        if (sealWrites <= 0) throw new IllegalArgumentException("invalid sealWrites: " + sealWrites);
        if (sealNanos <= 0) throw new IllegalArgumentException("invalid sealNanos: " + sealNanos);
        if (commitBytesMax <= 0) throw new IllegalArgumentException("invalid commitBytesMax: " + commitBytesMax);
        if (defragmentPages <= 0) throw new IllegalArgumentException("invalid defragmentPages: " + defragmentPages);
    }

    /**
     * An eighth of the heap (16 to 64 MiB) uncommitted, buffers of 4 MiB or 100 ms, commits of 8 MiB, growth as with
     * etcd's 10 GiB mapping.
     */
    public static BackendConfig defaults(Waker committerWaker, Waker committed, Consumer<Throwable> fatal) {
        return new BackendConfig(
                HeapShares.PROCESS.uncommittedBytes(),
                4L << 20,
                Long.MAX_VALUE,
                100_000_000L,
                8L << 20,
                10L << 30,
                256,
                committerWaker,
                committed,
                fatal);
    }

    public BackendConfig withBytes(long uncommittedMax, long seal, long commitMax) {
        return new BackendConfig(
                uncommittedMax,
                seal,
                sealWrites,
                sealNanos,
                commitMax,
                initialMapBytes,
                defragmentPages,
                committerWaker,
                committed,
                fatal);
    }

    /** Returns a copy that hands a buffer over after this many writes or nanoseconds. */
    public BackendConfig withSeal(long writes, long nanos) {
        return new BackendConfig(
                uncommittedBytesMax,
                sealBytes,
                writes,
                nanos,
                commitBytesMax,
                initialMapBytes,
                defragmentPages,
                committerWaker,
                committed,
                fatal);
    }

    /** Returns a copy with this initial mapping size. */
    public BackendConfig withInitialMapBytes(long initialMap) {
        return new BackendConfig(
                uncommittedBytesMax,
                sealBytes,
                sealWrites,
                sealNanos,
                commitBytesMax,
                initialMap,
                defragmentPages,
                committerWaker,
                committed,
                fatal);
    }

    /** Returns a copy with this defragmentation step size, in pages. */
    public BackendConfig withDefragmentPages(int pages) {
        return new BackendConfig(
                uncommittedBytesMax,
                sealBytes,
                sealWrites,
                sealNanos,
                commitBytesMax,
                initialMapBytes,
                pages,
                committerWaker,
                committed,
                fatal);
    }
}
