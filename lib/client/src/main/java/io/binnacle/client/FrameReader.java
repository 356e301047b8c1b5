package io.binnacle.client;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;

/** Reads HTTP/2 frames from a stream into a single buffer. Not thread-safe. */
final class FrameReader {
    /** Handles read timeouts. */
    @FunctionalInterface
    interface Silence {
        /** Called when a read times out. Throw to stop reading. */
        void broken() throws IOException;
    }

    /** The maximum frame payload a server may send; this client never allows more. */
    static final int PAYLOAD_BYTES_MAX = 1 << 14;

    private static final int HEAD_BYTES = 9;

    private final InputStream in;
    private final Silence silence;
    private final byte[] buffer = new byte[4 * (PAYLOAD_BYTES_MAX + HEAD_BYTES)];
    private final ByteBuffer numbers = ByteBuffer.wrap(buffer);
    private int from;
    private int to;
    private int type;
    private int flags;
    private int stream;
    private int length;

    FrameReader(InputStream in, Silence silence) {
        this.in = in;
        this.silence = silence;
    }

    /** Reads the next frame. The accessors describe it until the next call. */
    void next() throws IOException {
        from += length;
        length = 0;
        require(HEAD_BYTES);
        int size = numbers.getInt(from) >>> 8;
        type = buffer[from + 3];
        flags = buffer[from + 4];
        stream = numbers.getInt(from + 5) & Integer.MAX_VALUE;
        if (size > PAYLOAD_BYTES_MAX) throw new Malformed("a frame of " + size + " bytes");
        from += HEAD_BYTES;
        require(size);
        length = size;
    }

    private void require(int bytes) throws IOException {
        if (buffer.length - from < bytes) {
            System.arraycopy(buffer, from, buffer, 0, to - from);
            to -= from;
            from = 0;
        }
        while (to - from < bytes) {
            int count;
            try {
                count = in.read(buffer, to, buffer.length - to);
            } catch (SocketTimeoutException e) {
                silence.broken();
                continue;
            }
            if (count < 0) throw new EOFException("EOF");
            to += count;
        }
    }

    int type() {
        return type;
    }

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    int stream() {
        return stream;
    }

    /** The buffer containing the payload; valid until the next frame is read. */
    byte[] buffer() {
        return buffer;
    }

    int offset() {
        return from;
    }

    int length() {
        return length;
    }

    /** Four bytes of the payload as a number. */
    int numberAt(int offset) throws Malformed {
        if (offset + 4 > length) throw new Malformed("frame too short");
        return numbers.getInt(from + offset);
    }

    /** Two bytes of the payload as a number. */
    int shortAt(int offset) throws Malformed {
        if (offset + 2 > length) throw new Malformed("frame too short");
        return Short.toUnsignedInt(numbers.getShort(from + offset));
    }
}
