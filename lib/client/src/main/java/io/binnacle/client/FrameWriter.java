package io.binnacle.client;

import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** Writes HTTP/2 frames. Thread-safe; hold the monitor to write several frames as a unit. */
final class FrameWriter {
    static final int DATA = 0;
    static final int HEADERS = 1;
    static final int RST_STREAM = 3;
    static final int SETTINGS = 4;
    static final int PUSH_PROMISE = 5;
    static final int PING = 6;
    static final int GOAWAY = 7;
    static final int WINDOW_UPDATE = 8;
    static final int CONTINUATION = 9;

    /** Flag for DATA and HEADERS frames. */
    static final int END_STREAM = 1;
    /** Flag for SETTINGS and PING frames. */
    static final int ACK = 1;

    static final int END_HEADERS = 4;
    static final int PADDED = 8;
    static final int PRIORITY = 0x20;

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(StandardCharsets.US_ASCII);
    /** How many bytes a client sends before its first frame. */
    static final int PREFACE_BYTES = PREFACE.length;

    private static final int BUFFER_BYTES = 1 << 15;

    private final DataOutputStream out;
    /** When the current socket write started; 0 if none is in progress. */
    private volatile long givenNanos;

    FrameWriter(OutputStream out) {
        this.out = new DataOutputStream(new BufferedOutputStream(new Timed(out), BUFFER_BYTES));
    }

    private final class Timed extends FilterOutputStream {
        Timed(OutputStream out) {
            super(out);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            givenNanos = System.nanoTime() | 1;
            out.write(bytes, offset, length);
            givenNanos = 0;
        }
    }

    /** Whether a socket write has been blocked for at least this long. */
    boolean stuck(long nanos) {
        long given = givenNanos;
        return given != 0 && System.nanoTime() - given >= nanos;
    }

    /** Writes the client preface and settings, given as id and value pairs. */
    synchronized void preface(int... settings) throws IOException {
        out.write(PREFACE);
        head(settings.length * 3, SETTINGS, 0, 0);
        for (int i = 0; i < settings.length; i += 2) {
            out.writeShort(settings[i]);
            out.writeInt(settings[i + 1]);
        }
    }

    synchronized void frame(int type, int flags, int stream, byte[] payload, int offset, int length)
            throws IOException {
        head(length, type, flags, stream);
        out.write(payload, offset, length);
    }

    /** Writes and flushes a frame whose payload is a single number. */
    synchronized void numberFrame(int type, int stream, int value) throws IOException {
        head(4, type, 0, stream);
        out.writeInt(value);
        out.flush();
    }

    /** Writes and flushes a frame. */
    synchronized void frameNow(int type, int flags, int stream, byte[] payload, int offset, int length)
            throws IOException {
        frame(type, flags, stream, payload, offset, length);
        out.flush();
    }

    /** Writes and flushes a DATA frame with up to five prefix bytes followed by part of a message. */
    synchronized void data(int flags, int stream, byte[] before, byte[] payload, int offset, int length)
            throws IOException {
        head(before.length + length, DATA, flags, stream);
        out.write(before);
        out.write(payload, offset, length);
        out.flush(); // the server only replenishes the window for data it has received
    }

    private void head(int length, int type, int flags, int stream) throws IOException {
        out.writeInt(length << 8 | type); // the length has 24 bits
        out.write(flags);
        out.writeInt(stream);
    }
}
