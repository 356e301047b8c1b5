package io.binnacle.objects;

import io.binnacle.base.Check;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.util.function.LongSupplier;

/** Paces bytes to a rate that all callers share. Thread-safe. */
public final class RateLimit {
    private static final long SECOND_NANOS = 1_000_000_000;
    /** How much unused time may be made up for, so that oversleeping does not lower the rate. */
    private static final long CREDIT_NANOS = SECOND_NANOS / 10;

    private static final int STEP_BYTES_MAX = 64 << 10;

    private final long bytesPerSecond;
    private final int stepBytes;
    private final LongSupplier nanoTime;
    private final Pause pause;
    private long paidUntilNanos;

    /** Zero means no limit. */
    public RateLimit(long bytesPerSecond) {
        this(bytesPerSecond, System::nanoTime, Pause.REAL);
    }

    RateLimit(long bytesPerSecond, LongSupplier nanoTime, Pause pause) {
        Check.that(bytesPerSecond >= 0, "a rate is not negative");
        this.bytesPerSecond = bytesPerSecond;
        this.stepBytes = Math.clamp(bytesPerSecond / 10, 1, STEP_BYTES_MAX);
        this.nanoTime = nanoTime;
        this.pause = pause;
        this.paidUntilNanos = nanoTime.getAsLong();
    }

    /** Waits until this many bytes may pass. */
    public void await(int bytes) throws InterruptedIOException {
        if (bytesPerSecond != 0 && bytes > 0) pause.waitNanos(reserve(bytes));
    }

    InputStream pace(InputStream in) {
        if (bytesPerSecond == 0) return in;
        return new BulkInput() {
            @Override
            protected int readSome(byte[] into, int offset, int length) throws IOException {
                int count = in.read(into, offset, Math.min(length, stepBytes));
                await(count);
                return count;
            }

            @Override
            public void close() throws IOException {
                in.close();
            }
        };
    }

    OutputStream pace(OutputStream out) {
        if (bytesPerSecond == 0) return out;
        return new BulkOutput() {
            @Override
            protected int writeSome(byte[] bytes, int offset, int length) throws IOException {
                int count = Math.min(length, stepBytes);
                await(count);
                out.write(bytes, offset, count);
                return count;
            }
        };
    }

    private synchronized long reserve(int bytes) {
        long now = nanoTime.getAsLong();
        long waitNanos = Math.max(paidUntilNanos - now, -CREDIT_NANOS) + bytes * SECOND_NANOS / bytesPerSecond;
        paidUntilNanos = now + waitNanos;
        return Math.max(0, waitNanos);
    }
}
