package io.binnacle.restore;

import io.binnacle.base.Bytes;
import io.binnacle.bolt.BoltCursor;
import io.binnacle.io.OrderedTasks;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * One pass over a database's records. Another thread reads them, a few batches ahead of the visitor. The caller reads
 * the first batch itself, so a small database costs no thread.
 */
final class RecordFeed {
    private static final int BATCH_BYTES = 256 << 10;
    private static final int BATCH_RECORDS_MAX = 1024;
    private static final int AHEAD_BATCHES_MAX = 3;

    /** Records whose values lie in {@code memory}, unless one is {@code large} and has its own. */
    private record Batch(Bytes memory, List<Bytes> keys, List<Bytes> values, boolean large, boolean last) {}

    private final BoltCursor cursor;
    private final long revision;

    /** Whether the cursor is on a record that is yet to be read. Belongs to whichever thread reads. */
    private boolean more;

    /** Takes the last revision to visit. */
    RecordFeed(BoltCursor cursor, long revision) {
        this.cursor = cursor;
        this.revision = revision;
    }

    void visit(Database.RecordVisitor visitor) throws IOException {
        OrderedTasks<Batch> ahead = new OrderedTasks<>("read", 1);
        Deque<byte[]> spare = new ArrayDeque<>();
        int ordinal = 0;
        try {
            more = cursor.first();
            for (Batch batch = read(new byte[BATCH_BYTES]); ; batch = ahead.next()) {
                while (!batch.last && ahead.pending() < (batch.large ? 1 : AHEAD_BATCHES_MAX)) {
                    byte[] memory = spare.isEmpty() ? new byte[BATCH_BYTES] : spare.remove();
                    ahead.submit(() -> read(memory));
                }
                for (int at = 0; at < batch.keys.size(); at++) {
                    if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
                    visitor.record(ordinal, batch.keys.get(at), batch.values.get(at));
                    ordinal = Math.incrementExact(ordinal);
                }
                if (batch.last) return;
                spare.add(batch.memory.array());
            }
        } finally {
            ahead.drain(); // an interrupt would close the database's file
        }
    }

    private Batch read(byte[] memory) throws IOException {
        List<Bytes> keys = new ArrayList<>();
        List<Bytes> values = new ArrayList<>();
        boolean onRecord = more;
        more = false; // stays so after a failure
        long used = 0;
        for (; onRecord && keys.size() < BATCH_RECORDS_MAX; onRecord = cursor.next()) {
            int length = cursor.valueLength();
            if (used > 0 && used + length > memory.length) break;
            Bytes key = cursor.key();
            if (BoltAccess.revision(key) > revision) return new Batch(Bytes.of(memory), keys, values, false, true);
            keys.add(key);
            if (length > memory.length) {
                values.add(cursor.value());
            } else {
                cursor.valueInPlace().get(memory, (int) used, length);
                values.add(Bytes.of(memory, (int) used, length));
            }
            used += length;
        }
        more = onRecord;
        return new Batch(Bytes.of(memory), keys, values, used > memory.length, !onRecord);
    }
}
