package io.binnacle.restore;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltWriter;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Spreads any number of writes over transactions of bounded size. The last one needs a {@link #commit}. */
final class Batches {
    private static final long BATCH_BYTES = 8 << 20;
    /** The heap that a pending write takes besides its bytes. */
    private static final int WRITE_BYTES = 128;

    private static final int CHUNK_BYTES = 256 << 10;

    private final BoltFile file;

    /** What the transaction refers to. They serve one after the other, since the collector would copy new ones. */
    private final List<byte[]> chunks = new ArrayList<>();

    private int chunksUsed;
    private int chunkFreeBytes;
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

    /** Copies the slices. */
    void put(Bytes bucket, Bytes key, Bytes value) {
        writer().put(bucket, keep(key), keep(value));
        count(key.length() + value.length());
    }

    private Bytes keep(Bytes bytes) {
        if (bytes.isEmpty() || bytes.length() > CHUNK_BYTES / 8) return Bytes.of(bytes.toByteArray());
        if (bytes.length() > chunkFreeBytes) {
            if (chunksUsed++ == chunks.size()) chunks.add(new byte[CHUNK_BYTES]);
            chunkFreeBytes = CHUNK_BYTES;
        }
        byte[] chunk = chunks.get(chunksUsed - 1);
        int at = CHUNK_BYTES - chunkFreeBytes;
        System.arraycopy(bytes.array(), bytes.offset(), chunk, at, bytes.length());
        chunkFreeBytes -= bytes.length();
        return Bytes.of(chunk, at, bytes.length());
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
        chunksUsed = 0;
        chunkFreeBytes = 0;
        if (ending != null) ending.commit();
    }
}
