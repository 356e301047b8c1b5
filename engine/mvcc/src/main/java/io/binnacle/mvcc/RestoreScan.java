package io.binnacle.mvcc;

import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.backend.Backend;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.io.ReadAhead;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.concurrent.CancellationException;

/**
 * Reads all the store's records in ascending revision order and emits their index data in batches. For a large store
 * this is worth a separate thread: indexing the records takes about twice as long as reading them.
 */
final class RestoreScan implements ReadAhead.Reading<RestoreScan.Batch> {

    private static final int KEY = 1 << 3 | Wire.BYTES;
    private static final int CREATE_REVISION = 2 << 3 | Wire.VARINT;
    private static final int VERSION = 4 << 3 | Wire.VARINT;
    private static final int LEASE = 6 << 3 | Wire.VARINT;

    /** A batch of records in order. Written by the scanning thread, then read by the consumer. */
    static final class Batch {
        private static final int KEY_BYTES_MAX = 256 << 10;
        final Bytes[] keys;
        final KeyRevision[] revisions;
        final long[] leases; // 0 for none
        int count;
        private long keyBytes;

        private Batch(int records) {
            keys = new Bytes[records];
            revisions = new KeyRevision[records];
            leases = new long[records];
        }
    }

    private final Backend backend;
    private final ProtoReader reader = new ProtoReader(Bytes.EMPTY);
    private Batch batch;
    private Bytes last = Bytes.EMPTY; // the key of the newest record

    RestoreScan(Backend backend, StoreLimits limits) {
        this.backend = backend;
        this.batch = new Batch(Math.ceilDiv(limits.turnKeys(), 4));
    }

    /** Call once, from a single thread. */
    @Override
    public void read(ReadAhead.Sink<Batch> sink) {
        backend.load((key, value) -> {
            if (!record(key, value, sink)) throw new CancellationException("the keys are no longer wanted");
        });
        if (batch.count > 0) sink.take(batch);
    }

    private boolean record(Bytes revisionKey, Bytes record, ReadAhead.Sink<Batch> sink) {
        if (!RevisionKey.is(revisionKey)) {
            throw new IllegalStateException("bucket key contains an invalid revision: " + revisionKey);
        }
        try {
            return read(revisionKey, record, sink);
        } catch (ProtoFormatException damaged) {
            throw new IllegalStateException(
                    "bucket key, key " + revisionKey + " does not parse: " + damaged.getMessage(), damaged);
        }
    }

    private boolean read(Bytes revisionKey, Bytes record, ReadAhead.Sink<Batch> sink) {
        Bytes key = Bytes.EMPTY;
        long create = 0;
        long version = 0;
        long lease = 0;
        reader.reset(record);
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case KEY -> key = reader.bytes();
                case CREATE_REVISION -> create = reader.varint();
                case VERSION -> version = reader.varint();
                case LEASE -> lease = reader.varint();
                default -> reader.skip(tag);
            }
        }
        long main = RevisionKey.main(revisionKey);
        int sub = RevisionKey.indexedSub(revisionKey);
        int at = batch.count++;
        if (!key.equals(last)) last = Bytes.of(key.toByteArray());
        batch.keys[at] = last;
        batch.keyBytes += key.length();
        batch.leases[at] = lease;
        KeyRevision revision = new KeyRevision();
        batch.revisions[at] = revision;
        if (RevisionKey.isTombstone(revisionKey)) {
            revision.tombstone(main, sub);
        } else {
            revision.put(main, sub, create, version, record.length(), lease != 0);
        }
        if (batch.count < batch.keys.length && batch.keyBytes < Batch.KEY_BYTES_MAX) return true;
        Batch full = batch;
        batch = new Batch(full.keys.length);
        return sink.take(full);
    }
}
