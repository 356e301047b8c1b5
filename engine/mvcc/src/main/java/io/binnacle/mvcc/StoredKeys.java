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
import org.jspecify.annotations.Nullable;

/**
 * The keys of a database as the records tell them, read in one scan: what a store is made of. Becomes part of one
 * store; until then it may go from thread to thread.
 */
public final class StoredKeys {

    /** Key of bucket {@code meta}: the revision that the last compaction was asked for, as a revision key. */
    static final Bytes SCHEDULED = Bytes.utf8("scheduledCompactRev");
    /** Key of bucket {@code meta}: the revision whose compaction finished last, as a revision key. */
    static final Bytes FINISHED = Bytes.utf8("finishedCompactRev");

    /** Below this size in use, a second thread that reads ahead costs more than it saves. */
    private static final long ALONE_BYTES_MAX = 32 << 20;

    /**
     * Where the store stood.
     *
     * @param revision the store's revision
     * @param scheduled the compaction that was asked for last; -1 if none ever was
     * @param finished the compaction that finished last; -1 if none ever did
     */
    record Progress(long revision, long scheduled, long finished) {}

    private final KeyIndex index;
    /** The lease that the newest record so far of each leased key names. */
    private final Map<Bytes, Long> leased = new HashMap<>();

    private long last;
    private final Progress progress;

    private StoredKeys(Backend backend, ReadAhead ahead, StoreLimits limits) {
        index = new KeyIndex(limits.leafKeys());
        BackendView view = backend.view();
        try {
            boolean small = backend.sizeInUseBytes() < ALONE_BYTES_MAX;
            (small ? ReadAhead.BY_TURNS : ahead).run(new RestoreScan(view), this::add);
            backend.restored();
            long scheduled = compaction(view.get(Bucket.META, SCHEDULED));
            long finished = compaction(view.get(Bucket.META, FINISHED));
            long revision = Math.max(1, Math.max(last, Math.max(scheduled, finished)));
            progress = new Progress(revision, scheduled, finished);
        } finally {
            view.release();
        }
    }

    /**
     * Reads them.
     *
     * @param backend nobody writes to it meanwhile
     * @param ahead how a large database is read
     * @param limits those of the store that they will be
     * @throws IllegalStateException if bucket {@code key} holds what is no revision
     */
    public static StoredKeys read(Backend backend, ReadAhead ahead, StoreLimits limits) {
        return new StoredKeys(backend, ahead, limits);
    }

    /** The index. */
    KeyIndex index() {
        return index;
    }

    /** Where the store stood. */
    Progress progress() {
        return progress;
    }

    /** Tells of each key that is attached to a lease. */
    void attach(AttachmentSink attachments) {
        leased.forEach(attachments::attached);
    }

    private static long compaction(@Nullable Bytes revisionKey) {
        return revisionKey == null ? -1 : RevisionKey.main(revisionKey);
    }

    private void add(RestoreScan.Batch batch) {
        for (int at = 0; at < batch.count(); at++) add(batch.key(at), batch.revision(at), batch.lease(at));
    }

    private void add(Bytes key, KeyRevision revision, long lease) {
        last = revision.main();
        index.add(key, revision);
        if (lease != 0 && !revision.tombstone()) {
            leased.put(key.compact(), lease);
        } else if (!leased.isEmpty()) {
            leased.remove(key);
        }
    }
}
