package io.binnacle.restore;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltWriter;
import org.jspecify.annotations.Nullable;

/** Spreads any number of writes over transactions of bounded size. The last one needs a {@link #commit}. */
final class Batches {
    private static final long BATCH_BYTES = 8 << 20;
    /** The heap that a pending write takes besides its bytes. */
    private static final int WRITE_BYTES = 128;

    private final BoltFile file;
    private @Nullable BoltWriter open;
    private long pendingBytes;

    Batches(BoltFile file) {
        this.file = file;
    }

    /** The current transaction, which the next write may end. */
    BoltWriter writer() {
        if (open == null) {
            open = file.begin();
            open.fillPercent(Bucket.KEY.bucketName(), 1); // records are only ever appended
        }
        return open;
    }

    /** Keeps the slices until the commit. */
    void put(Bytes bucket, Bytes key, Bytes value) {
        writer().put(bucket, key, value);
        count(key.length() + value.length());
    }

    /** Counts memory that the transaction holds, and commits once there is enough. */
    void count(int bytes) {
        pendingBytes += WRITE_BYTES + bytes;
        if (pendingBytes >= BATCH_BYTES) commit();
    }

    void commit() {
        BoltWriter ending = open;
        open = null;
        pendingBytes = 0;
        if (ending != null) ending.commit();
    }
}
