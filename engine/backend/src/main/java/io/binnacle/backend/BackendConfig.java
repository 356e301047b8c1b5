package io.binnacle.backend;

import io.binnacle.base.Check;
import io.binnacle.base.HeapShares;
import io.binnacle.io.Waker;
import java.util.function.Consumer;

/**
 * Settings for a {@link BoltBackend}.
 *
 * @param sealWrites the number of writes at which a buffer is handed to the committer, at the end of the current entry
 * @param sealNanos the maximum time from a buffer's first write until it is handed over, between entries
 * @param initialMapBytes the initial mapping size etcd would use, which determines how the file grows
 * @param committerWaker wakes the thread of {@link Backend#committer()}
 * @param committed called on the committer's thread after each commit makes new file pages available to readers. The
 *     publisher of views should take a new one soon, even if no entry was applied, since an old view pins pages
 * @param fatal called once, on the committer's thread, with the failure that stopped all commits
 */
public record BackendConfig(
        Sizes sizes,
        long sealWrites,
        long sealNanos,
        long initialMapBytes,
        Waker committerWaker,
        Waker committed,
        Consumer<Throwable> fatal) {

    /**
     * Sizes that no flag sets; the simulator lowers them.
     *
     * @param uncommittedBytesMax the limit on uncommitted bytes, at which {@link Backend#full()} becomes true
     * @param sealBytes the size at which a buffer is handed to the committer, at the end of the current entry
     * @param commitBytesMax the size up to which buffers are merged into one transaction, to keep commits short
     * @param defragmentPages the maximum number of pages moved per defragmentation step; a quarter as many leaves are
     *     packed at a time
     */
    public record Sizes(long uncommittedBytesMax, long sealBytes, long commitBytesMax, int defragmentPages) {
        public Sizes {
            Check.that(0 < sealBytes && sealBytes <= uncommittedBytesMax, "a buffer must fit the uncommitted bytes");
            Check.that(commitBytesMax > 0 && defragmentPages > 0, "commits and steps must make progress");
        }
    }

    public BackendConfig {
        if (sealWrites <= 0) throw new IllegalArgumentException("invalid sealWrites: " + sealWrites);
        if (sealNanos <= 0) throw new IllegalArgumentException("invalid sealNanos: " + sealNanos);
    }

    /**
     * An eighth of the heap (16 to 64 MiB) uncommitted, buffers of 4 MiB or 100 ms, commits of 8 MiB, growth as with
     * etcd's 10 GiB mapping.
     */
    public static BackendConfig defaults(Waker committerWaker, Waker committed, Consumer<Throwable> fatal) {
        Sizes sizes = new Sizes(HeapShares.PROCESS.uncommittedBytes(), 4L << 20, 8L << 20, 256);
        return new BackendConfig(sizes, Long.MAX_VALUE, 100_000_000L, 10L << 30, committerWaker, committed, fatal);
    }

    public BackendConfig with(Sizes others) {
        return new BackendConfig(others, sealWrites, sealNanos, initialMapBytes, committerWaker, committed, fatal);
    }

    /** Returns a copy that hands a buffer over after this many writes or nanoseconds. */
    public BackendConfig withSeal(long writes, long nanos) {
        return new BackendConfig(sizes, writes, nanos, initialMapBytes, committerWaker, committed, fatal);
    }

    /** Returns a copy with this initial mapping size. */
    public BackendConfig withInitialMapBytes(long initialMap) {
        return new BackendConfig(sizes, sealWrites, sealNanos, initialMap, committerWaker, committed, fatal);
    }
}
