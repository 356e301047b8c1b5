package io.binnacle.mvcc;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.zip.CRC32C;

/**
 * The hash of the keys as of a revision, computed from the records in order. Every record above the compact revision is
 * included; below it, only those still visible are, so the result does not depend on compaction progress.
 */
final class KvHash {

    /** Where the scan begins. */
    static final Bytes BEGIN = RevisionKey.put(0, 0);

    private enum Survivors {
        UNKNOWN,
        NONE,
        SOME
    }

    private final CRC32C crc = new CRC32C();
    private final long compactRevision;
    private final long revision;
    private final boolean compacting;
    private final KeyRevision cell = new KeyRevision();
    /**
     * Whether any key survives at the revision. If none does, etcd skips its survivor filter, so its hash changes while
     * a compaction deletes records. This class returns etcd's final value from the start.
     */
    private Survivors survivors = Survivors.UNKNOWN;

    private boolean leftOut;

    /**
     * Creates a hash at {@code revision} for a store compacted at {@code compactRevision}.
     *
     * @param compacting whether the hash is computed by a compaction at {@code revision}, in which case a key deleted
     *     at exactly that revision counts as surviving
     */
    KvHash(long compactRevision, long revision, boolean compacting) {
        this.compactRevision = compactRevision;
        this.revision = revision;
        this.compacting = compacting;
        Bytes name = Bucket.KEY.bucketName();
        crc.update(name.array(), name.offset(), name.length());
    }

    /** The exclusive end key of the scan for a revision. The scan is empty for a negative revision. */
    static Bytes end(long revision) {
        return revision < 0 ? BEGIN : RevisionKey.put(revision + 1, 0);
    }

    /** Adds a record at or below the hash's revision. The index may be from any later point in time. */
    void add(IndexView index, Bytes key, Bytes record) {
        long main = RevisionKey.main(key);
        if (main <= compactRevision) {
            if (main == compactRevision && RevisionKey.isTombstone(key)) return;
            if (anySurvive(index)) {
                if (!survives(index, revision, key, record, compacting, cell)) {
                    leftOut = true;
                    return;
                }
            } else if (!compacting && !survives(index, compactRevision, key, record, false, cell)) {
                return;
            }
        }
        crc.update(key.array(), key.offset(), key.length());
        crc.update(record.array(), record.offset(), record.length());
    }

    /**
     * Whether a record is its key's newest as of the revision and is either a put or, if tombstones are counted, a
     * tombstone at exactly that revision.
     */
    static boolean survives(
            IndexView index, long revision, Bytes key, Bytes record, boolean tombstonesThere, KeyRevision cell) {
        if (!index.find(KeyValue.key(record), revision, cell)) return false;
        if (cell.main() != RevisionKey.main(key) || cell.sub() != RevisionKey.indexedSub(key)) return false;
        return !cell.tombstone() || (tombstonesThere && cell.main() == revision);
    }

    /**
     * Whether this hash, computed by a compaction, equals the one reported for the same revision before the compaction.
     * They differ if every key had been deleted by that revision and some at exactly that revision, because only a
     * compaction counts those as surviving.
     */
    boolean isAsBefore(IndexView index) {
        return !leftOut || index.cursor(KeyRange.ALL, revision).next();
    }

    private boolean anySurvive(IndexView index) {
        if (survivors == Survivors.UNKNOWN) survivors = findAny(index) ? Survivors.SOME : Survivors.NONE;
        return survivors == Survivors.SOME;
    }

    private boolean findAny(IndexView index) {
        if (!compacting) return index.cursor(KeyRange.ALL, revision).next();
        IndexCursor cursor = index.cursorWithTombstones(KeyRange.ALL, revision);
        while (cursor.next()) {
            KeyRevision found = cursor.revision();
            if (!found.tombstone() || found.main() == revision) return true;
        }
        return false;
    }

    int value() {
        return (int) crc.getValue();
    }
}
