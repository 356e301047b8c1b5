package io.binnacle.archive.format;

import io.binnacle.base.Bytes;
import io.binnacle.io.OrderedTasks;
import io.binnacle.objects.BulkInput;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads a source on a thread of its own, a bounded number of blocks ahead of the one thread that reads this stream. The
 * first block is read by that one, so a short source costs no thread.
 */
final class ReadAheadStream extends BulkInput {
    static final int BLOCK_BYTES = 128 << 10;

    /** Enough to go on while the end of the chain waits for a sync. */
    private static final int BLOCKS = 16;

    @FunctionalInterface
    interface Source {
        /** Fills the block unless the source ends first, and returns the number of bytes. */
        int fill(byte[] block) throws IOException;
    }

    private final Source source;
    private final Closeable owned;
    private final OrderedTasks<Bytes> ahead;
    private Bytes current = Bytes.EMPTY;
    private int at;
    private int blocks;

    /** Thrown again for every later read, which must not look like the end. */
    private @Nullable IOException failure;

    /** Whether the source has ended or failed. Belongs to whichever thread reads the source. */
    private boolean spent;

    /** Closes {@code owned} once the thread has ended. */
    ReadAheadStream(String name, Source source, Closeable owned) {
        this.source = source;
        this.owned = owned;
        ahead = new OrderedTasks<>(name, 1);
    }

    @Override
    protected int readSome(byte[] to, int offset, int length) throws IOException {
        if (at == current.length() && (blocks == 0 || at == BLOCK_BYTES)) advance();
        if (at == current.length()) return -1;
        int count = Math.min(length, current.length() - at);
        System.arraycopy(current.array(), at, to, offset, count);
        at += count;
        return count;
    }

    private void advance() throws IOException {
        if (failure != null) throw failure;
        try {
            if (blocks == 0) {
                current = fill(new byte[BLOCK_BYTES]);
                blocks = 1;
            } else {
                refill(current.array());
                // The window widens with each block, so that its memory is in proportion to the source.
                if (blocks < BLOCKS) {
                    blocks++;
                    refill(new byte[BLOCK_BYTES]);
                }
                current = ahead.next();
            }
            at = 0;
        } catch (IOException failed) {
            failure = failed;
            throw failed;
        }
    }

    private void refill(byte[] bytes) {
        ahead.submit(() -> fill(bytes));
    }

    private Bytes fill(byte[] bytes) throws IOException {
        if (spent) return Bytes.EMPTY;
        spent = true;
        int length = source.fill(bytes);
        spent = length < bytes.length;
        return Bytes.of(bytes, 0, length);
    }

    @Override
    public void close() throws IOException {
        try (owned) {
            ahead.close();
        }
    }
}
