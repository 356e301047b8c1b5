package io.binnacle.client;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Pauses when it has read everything, so that a trickle of small messages costs one wake-up per pause rather than one
 * each. Owned by the connection's thread.
 */
final class GatheringInput extends FilterInputStream {
    /** After this many bytes in one go, a pause would save little and might fill the socket's buffer. */
    private static final int BURST_BYTES = 1 << 16;

    private final InputStream wire;
    private final long pauseNanos;
    private long burstBytes;

    private GatheringInput(InputStream in, InputStream wire, int millis) {
        super(in);
        this.wire = wire;
        this.pauseNanos = TimeUnit.MILLISECONDS.toNanos(millis);
    }

    /** {@code wire} is the stream below any TLS layer. The return type spares other clients loading this class. */
    static InputStream of(InputStream in, InputStream wire, int millis) {
        return new GatheringInput(in, wire, millis);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (in.available() == 0 && wire.available() == 0) {
            if (burstBytes < BURST_BYTES) LockSupport.parkNanos(pauseNanos);
            burstBytes = 0;
        }
        int count = in.read(buffer, offset, length);
        burstBytes += count;
        return count;
    }
}
