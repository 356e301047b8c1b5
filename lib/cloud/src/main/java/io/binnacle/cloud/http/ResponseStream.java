package io.binnacle.cloud.http;

import io.binnacle.base.text.GoDuration;
import io.binnacle.objects.BulkInput;
import io.binnacle.objects.Pause;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Limits each read of the JDK's response body, by closing it from a timer. Leaving each wait to another thread would
 * slow a download. One thread reads it.
 */
final class ResponseStream extends BulkInput {
    private final InputStream in;
    private final Duration timeout;
    private volatile boolean stalled;

    ResponseStream(InputStream in, Duration timeout) {
        this.in = in;
        this.timeout = timeout;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        var late = new CompletableFuture<Boolean>();
        CompletableFuture<Void> unused = late.thenAccept(this::giveUp);
        if (in.available() == 0) late.completeOnTimeout(true, timeout.toNanos(), TimeUnit.NANOSECONDS);
        try {
            return in.read(into, offset, length);
        } catch (IOException e) {
            if (Thread.currentThread().isInterrupted()) throw Pause.interrupted();
            if (stalled) {
                throw new BrokenTransfer("the response made no progress for " + GoDuration.format(timeout.toNanos()));
            }
            if (e.getCause() == null) throw new IOException("the response is closed", e);
            throw new BrokenTransfer("the response was cut short: " + Transport.reason(e));
        } finally {
            late.complete(false);
        }
    }

    private void giveUp(boolean late) {
        if (!late) return;
        stalled = true;
        try {
            close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
