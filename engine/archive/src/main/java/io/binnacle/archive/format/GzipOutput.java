package io.binnacle.archive.format;

import io.binnacle.base.Bytes;
import io.binnacle.io.OrderedTasks;
import io.binnacle.objects.BulkOutput;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.Deflater;

/**
 * Writes one gzip member (RFC 1952), and compresses it on other threads. A piece is the input of one task, and a span
 * is the part of a piece that is deflated in one go. Each span knows the end of the one before and ends on a whole
 * byte, so together they are one ordinary stream. The last piece is compressed by the caller, so a short stream costs
 * no thread. Not thread-safe.
 */
final class GzipOutput extends BulkOutput {
    /** How far before its span a match may begin. With half as much, Kubernetes' objects take 4% more room. */
    private static final int WINDOW_BYTES = 8 << 10;
    /** With its window, a span fits zlib's buffer of 64 KB. Sliding that would take a fifth of the time. */
    private static final int SPAN_BYTES = 55 << 10;

    /** Several spans make one task, so that handing it to a thread costs little beside compressing it. */
    static final int PIECE_BYTES = WINDOW_BYTES + 4 * SPAN_BYTES;

    /** As fast as a member sends a snapshot. More would take its cores. */
    private static final int THREADS = 2;

    /** Keeps both threads supplied while the caller waits for its input or output, and bounds the memory. */
    private static final int PENDING_MAX = 3 * THREADS;

    /** Deflate, without a name or a time, from an unknown system. */
    private static final byte[] HEADER = {0x1f, (byte) 0x8b, Deflater.DEFLATED, 0, 0, 0, 0, 0, 0, (byte) 0xff};

    /** The input array is handed back for another piece. */
    private record Packed(ByteArrayOutputStream output, Bytes input) {}

    private final OutputStream out;
    private final OrderedTasks<Packed> packing = new OrderedTasks<>("gzip", THREADS);
    private final CRC32 crc = new CRC32();
    private long bytes;
    private boolean closed;

    /** The end of the previous piece up to {@link #start}, and then the open piece up to {@link #end}. */
    private byte[] input = new byte[PIECE_BYTES];

    private int start;
    private int end;

    GzipOutput(OutputStream out) throws IOException {
        this.out = out;
        out.write(HEADER);
    }

    @Override
    protected int writeSome(byte[] from, int offset, int length) throws IOException {
        if (end == PIECE_BYTES) submit();
        int count = Math.min(length, PIECE_BYTES - end);
        System.arraycopy(from, offset, input, end, count);
        crc.update(from, offset, count);
        bytes += count;
        end += count;
        return count;
    }

    private void submit() throws IOException {
        byte[] next = packing.pending() < PENDING_MAX ? new byte[PIECE_BYTES] : writeOldest();
        byte[] full = input;
        int from = start;
        packing.submit(() -> pack(full, from, PIECE_BYTES, false));
        System.arraycopy(full, PIECE_BYTES - WINDOW_BYTES, next, 0, WINDOW_BYTES);
        input = next;
        start = WINDOW_BYTES;
        end = WINDOW_BYTES;
    }

    private byte[] writeOldest() throws IOException {
        Packed oldest = packing.next();
        oldest.output.writeTo(out);
        return oldest.input.array();
    }

    private static Packed pack(byte[] input, int start, int end, boolean last) {
        ByteArrayOutputStream output = new ByteArrayOutputStream((end - start) / 4);
        byte[] part = new byte[16 << 10];
        Deflater deflater = new Deflater(Deflater.BEST_SPEED, true);
        try {
            int from = start;
            do {
                int to = Math.min(from + SPAN_BYTES, end);
                boolean ends = last && to == end;
                deflater.reset();
                if (from > 0) deflater.setDictionary(input, from - WINDOW_BYTES, WINDOW_BYTES);
                deflater.setInput(input, from, to - from);
                if (ends) deflater.finish();
                int count;
                do {
                    count = deflater.deflate(part, 0, part.length, Deflater.SYNC_FLUSH);
                    output.write(part, 0, count);
                } while (ends ? !deflater.finished() : count == part.length || !deflater.needsInput());
                from = to;
            } while (from < end);
        } finally {
            deflater.end();
        }
        return new Packed(output, Bytes.of(input));
    }

    /** Completes the member and closes the target. */
    @Override
    public void close() throws IOException {
        if (closed) return;
        closed = true;
        try (out;
                packing) {
            Packed last = pack(input, start, end, true);
            while (packing.pending() > 0) writeOldest();
            last.output.writeTo(out);
            out.write(ByteBuffer.allocate(2 * Integer.BYTES)
                    .order(ByteOrder.LITTLE_ENDIAN)
                    .putInt((int) crc.getValue())
                    .putInt((int) bytes)
                    .array());
        }
    }
}
