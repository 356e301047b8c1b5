package io.binnacle.restore;

import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltWriter;
import io.binnacle.io.OrderedTasks;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Spreads any number of writes over transactions of bounded size. While one is committed on another thread, the owner
 * fills the next, so a failure may be thrown by a later call; the file then takes no more commits. The last transaction
 * needs a {@link #commit}.
 */
final class Batches implements AutoCloseable {
    /** Large, since each commit rewrites branch pages and may sync. No larger, since two are on the heap at once. */
    private static final long BATCH_BYTES = 8 << 20;
    /** The heap that a pending write takes besides its bytes. */
    private static final int WRITE_BYTES = 192;

    /** One array holds many records. A record over an eighth of it gets its own, so little of a chunk is wasted. */
    private static final int CHUNK_BYTES = 256 << 10;

    private record Put(Bytes bucket, Bytes key, Bytes value) {}

    private final BoltFile file;
    private final OrderedTasks<Batch> commits = new OrderedTasks<>("commit", 1);
    private Batch filling = new Batch();
    private Batch other = new Batch();

    Batches(BoltFile file) {
        this.file = file;
    }

    /** The current transaction, which the next write may end. */
    BoltWriter writer() throws IOException {
        awaitCommit();
        return filling.writer();
    }

    /** Copies the slices. */
    void put(Bytes bucket, Bytes key, Bytes value) throws IOException {
        filling.puts.add(new Put(bucket, filling.keep(key), filling.keep(value)));
        count(key.length() + value.length());
    }

    /** Counts memory that the transaction holds, and begins its commit once there is enough. */
    void count(int bytes) throws IOException {
        filling.heldBytes += WRITE_BYTES + bytes;
        if (filling.heldBytes < BATCH_BYTES) return;
        awaitCommit();
        Batch full = filling;
        filling = other;
        other = full;
        commits.submit(full::commit);
    }

    /** Returns once all writes are committed. */
    void commit() throws IOException {
        awaitCommit();
        filling.commit();
    }

    private void awaitCommit() throws IOException {
        if (commits.pending() > 0) commits.next();
    }

    /** Lets a commit that has begun run to its end, since an interrupt would close the file. Begins none. */
    @Override
    public void close() {
        commits.drain();
    }

    /** One transaction's writes. */
    private final class Batch {
        /** What the writes refer to. They serve again and again, since the collector would copy new ones. */
        private final List<byte[]> chunks = new ArrayList<>();
        /** Those that the transaction has not been given yet. */
        private final List<Put> puts = new ArrayList<>();

        private int chunksUsed;
        private int chunkFreeBytes;
        private @Nullable BoltWriter open;
        private long heldBytes;

        BoltWriter writer() {
            if (open == null) {
                open = file.begin();
                open.fillPercent(Bucket.KEY.bucketName(), 1); // records are only ever appended
            }
            for (Put put : puts) open.put(put.bucket, put.key, put.value);
            puts.clear();
            return open;
        }

        Bytes keep(Bytes bytes) {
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

        Batch commit() {
            BoltWriter ending = open == null && puts.isEmpty() ? null : writer();
            open = null;
            heldBytes = 0;
            chunksUsed = 0;
            chunkFreeBytes = 0;
            if (ending != null) ending.commit();
            return this;
        }
    }
}
