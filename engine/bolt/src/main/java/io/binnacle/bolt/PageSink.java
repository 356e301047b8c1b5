package io.binnacle.bolt;

import io.binnacle.base.Check;
import io.binnacle.io.DiskFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Writes pages, given in ascending order, through one bounded buffer, coalescing adjacent pages. Owned by the writer's
 * thread. Disk failures are thrown as {@link UncheckedIOException} for the commit to handle.
 */
final class PageSink {

    private static final int BUFFER_BYTES = 1 << 20;

    private final DiskFile file;
    private final int pageSize;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    /** The file offset of the buffer's first byte. */
    private long start;

    private final CRC32C sum = new CRC32C();
    /** The place in the buffer up to which {@link #sum} covers the open page. */
    private int summed;
    /** The file offset of the open page's gap. */
    private long gapAt;

    PageSink(DiskFile file, int pageSize) {
        this.file = file;
        this.pageSize = pageSize;
    }

    /** Begins a commit, discarding anything left from an earlier one. */
    void reset() {
        buffer.clear();
        start = 0;
        summed = 0;
    }

    /** Begins a page. */
    void header(long id, int flags, int count, int overflow) {
        long at = id * pageSize;
        if (at != start + buffer.position()) {
            flush();
            start = at;
        }
        room(Page.HEADER_BYTES);
        sum.reset();
        summed = buffer.position();
        buffer.putLong(id).putShort((short) flags).putShort((short) count).putInt(overflow);
    }

    void leafElement(int flags, int pos, int keyLength, int valueLength) {
        room(Page.ELEMENT_BYTES);
        buffer.putInt(flags).putInt(pos).putInt(keyLength).putInt(valueLength);
    }

    void branchElement(int pos, int keyLength, long child) {
        room(Page.ELEMENT_BYTES);
        buffer.putInt(pos).putInt(keyLength).putLong(child);
    }

    /** Leaves room for the checksum, which {@link #end} fills in. */
    void gap() {
        room(Checksum.GAP_BYTES);
        addToSum();
        gapAt = start + buffer.position();
        summed = buffer.putInt(0).position();
        buffer.put(Checksum.TAG);
    }

    void number(long value) {
        room(Long.BYTES);
        buffer.putLong(value);
    }

    void bytes(byte[] source, int offset, int length) {
        int done = 0;
        while (done < length) {
            room(1);
            int piece = Math.min(buffer.remaining(), length - done);
            buffer.put(source, offset + done, piece);
            done += piece;
        }
    }

    void bytes(ByteBuffer source, int offset, int length) {
        int done = 0;
        while (done < length) {
            room(1);
            int piece = Math.min(buffer.remaining(), length - done);
            buffer.put(source.slice(offset + done, piece));
            done += piece;
        }
    }

    /** Stores the open page's checksum, and pads with zeros to the end of page {@code lastId}. */
    void end(long lastId) {
        long end = (lastId + 1) * pageSize;
        Check.that(start + buffer.position() <= end, "a page has outgrown its span");
        storeSum();
        while (start + buffer.position() < end) {
            room(1);
            int piece = (int) Math.min(buffer.remaining(), end - start - buffer.position());
            for (; piece >= Long.BYTES; piece -= Long.BYTES) buffer.putLong(0);
            for (; piece > 0; piece--) buffer.put((byte) 0);
        }
    }

    void flush() {
        if (buffer.position() == 0) return;
        addToSum();
        buffer.flip();
        int length = buffer.remaining();
        write(start, buffer);
        start += length;
        buffer.clear();
        summed = 0;
    }

    private void addToSum() {
        sum.update(buffer.slice(summed, buffer.position() - summed));
        summed = buffer.position();
    }

    private void storeSum() {
        addToSum();
        int value = (int) sum.getValue();
        if (gapAt >= start) {
            buffer.putInt((int) (gapAt - start), value);
        } else {
            write(
                    gapAt,
                    ByteBuffer.allocate(Integer.BYTES)
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .putInt(0, value));
        }
    }

    private void write(long offset, ByteBuffer bytes) {
        try {
            file.write(offset, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void room(int needed) {
        if (buffer.remaining() < needed) flush();
    }
}
