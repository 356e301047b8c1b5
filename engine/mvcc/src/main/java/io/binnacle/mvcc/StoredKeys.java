package io.binnacle.mvcc;

import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.io.ReadAhead;
import io.binnacle.mvcc.index.KeyIndex;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.HashMap;
import java.util.Map;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a database, rebuilt from its records in one scan and used to construct a store. An instance becomes part
 * of a single store; until then it may be passed between threads.
 */
public final class StoredKeys {

    /** Key in bucket {@code meta}: the revision of the last requested compaction, encoded as a revision key. */
    public static final Bytes SCHEDULED = Bytes.utf8("scheduledCompactRev");
    /** Key in bucket {@code meta}: the revision of the last finished compaction, encoded as a revision key. */
    public static final Bytes FINISHED = Bytes.utf8("finishedCompactRev");

    /** Below this size, a read-ahead thread costs more than it saves. */
    private static final long ALONE_BYTES_MAX = 32 << 20;
    /** An entry of {@link #leased}. The index counts its key. */
    private static final int LEASED_BYTES = 56;

    /**
     * The store's persisted revision and compaction state.
     *
     * @param scheduled the last requested compaction, or -1 if none
     * @param finished the last finished compaction, or -1 if none
     */
    record Progress(long revision, long scheduled, long finished) {}

    /** Is told again and again how far a read has come. It may throw to end the read. */
    @FunctionalInterface
    public interface Listener {
        /** Takes the size of the records so far, and the heap that their keys take. */
        void reached(long recordBytes, long heapBytes);
    }

    private final KeyIndex index;
    /** The lease of each leased key, according to its latest record read so far. */
    private final Map<Bytes, Long> leased = new HashMap<>();

    private long last;
    private long recordBytes;
    private final Progress progress;
    private final StoreLimits limits;

    private StoredKeys(Backend backend, ReadAhead ahead, StoreLimits limits, Listener listener) {
        this.limits = limits;
        index = new KeyIndex(limits.leafKeys());
        BackendView view = backend.view();
        try {
            boolean small = backend.sizeBytes() < ALONE_BYTES_MAX;
            (small ? ReadAhead.BY_TURNS : ahead).run(new RestoreScan(backend, limits), batch -> {
                add(batch);
                listener.reached(recordBytes, index.peek().heapBytes() + (long) leased.size() * LEASED_BYTES);
            });
            long scheduled = compaction(view.get(Bucket.META, SCHEDULED));
            long finished = compaction(view.get(Bucket.META, FINISHED));
            long revision = Math.max(1, Math.max(last, Math.max(scheduled, finished)));
            progress = new Progress(revision, scheduled, finished);
        } finally {
            view.release();
        }
    }

    /**
     * Reads the keys from the backend.
     *
     * @param backend must not be written to during the call
     * @param ahead the read-ahead strategy for a large database
     * @param limits the limits of the store that will use the keys
     * @throws IllegalStateException if bucket {@code key} contains something that is not a revision
     */
    public static StoredKeys read(Backend backend, ReadAhead ahead, StoreLimits limits) {
        return read(backend, ahead, limits, (recordBytes, heapBytes) -> {});
    }

    /** The same, with a listener. */
    public static StoredKeys read(Backend backend, ReadAhead ahead, StoreLimits limits, Listener listener) {
        return new StoredKeys(backend, ahead, limits, listener);
    }

    /** The limits these keys were indexed with, which their store should use too. */
    public StoreLimits limits() {
        return limits;
    }

    KeyIndex index() {
        return index;
    }

    /** The store's persisted revision and compaction state. */
    Progress progress() {
        return progress;
    }

    /** Reports each key that is attached to a lease. */
    void attach(ObjLongConsumer<Bytes> attachments) {
        leased.forEach(attachments::accept);
    }

    private static long compaction(@Nullable Bytes revisionKey) {
        return revisionKey == null ? -1 : RevisionKey.main(revisionKey);
    }

    private void add(RestoreScan.Batch batch) {
        for (int at = 0; at < batch.count; at++) add(batch.keys[at], batch.revisions[at], batch.leases[at]);
    }

    private void add(Bytes key, KeyRevision revision, long lease) {
        last = revision.main();
        recordBytes += revision.length();
        index.add(key, revision);
        if (lease != 0 && !revision.tombstone()) {
            leased.put(key.compact(), lease);
        } else if (!leased.isEmpty()) {
            leased.remove(key);
        }
    }
}
