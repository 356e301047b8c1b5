package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Keys with their history since the last compaction. Thread-safe. */
sealed interface Store extends Closeable permits ClusterStore, FileStore {
    /** The oldest revision that can be read. */
    long oldest() throws IOException;

    long newest() throws IOException;

    /** The key at a revision, or null. Its mod revision, if that is not 0, spares a search. */
    @Nullable
    KeyValue get(Bytes key, long revision, long modRevision) throws IOException;

    /** The matching keys of a range at a revision, in order. */
    OrderedPairs pairs(long revision, KeyRange range, Predicate<Bytes> keys) throws IOException;

    /** The leases at the newest revision. */
    List<Long> leaseIds() throws IOException;

    /** Null if the store does not know the lease. */
    @Nullable
    Lease lease(long id) throws IOException;

    Access access() throws IOException;
}
