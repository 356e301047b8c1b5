package io.binnacle.cloud.http;

import io.binnacle.base.Check;
import io.binnacle.base.text.GoDuration;
import io.binnacle.objects.BulkInput;
import io.binnacle.objects.Pause;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A response body whose reads time out, unlike the JDK's. The HTTP client's threads fill it; one thread reads it. */
final class ResponseStream extends BulkInput implements Flow.Subscriber<List<ByteBuffer>> {
    private static final int BATCHES_AHEAD = 8;

    private sealed interface Signal {}

    private record Batch(List<ByteBuffer> buffers) implements Signal {}

    private record End(@Nullable Throwable failure) implements Signal {}

    private final BlockingQueue<Signal> signals = new ArrayBlockingQueue<>(BATCHES_AHEAD + 1);
    private final Duration timeout;
    private volatile Flow.@Nullable Subscription subscription;
    private volatile boolean closed;
    private Iterator<ByteBuffer> buffers = Collections.emptyIterator();
    private ByteBuffer current = ByteBuffer.allocate(0);
    private @Nullable End end;

    ResponseStream(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    protected int readSome(byte[] into, int offset, int length) throws IOException {
        while (!current.hasRemaining()) {
            if (buffers.hasNext()) {
                current = buffers.next();
            } else if (end == null) {
                receive();
            } else if (end.failure() == null) {
                return -1;
            } else {
                throw new BrokenTransfer("the response was cut short: " + Transport.reason(end.failure()));
            }
        }
        int count = Math.min(length, current.remaining());
        current.get(into, offset, count);
        return count;
    }

    private void receive() throws IOException {
        if (closed) throw new IOException("the response is closed");
        try {
            switch (signals.poll(timeout.toNanos(), TimeUnit.NANOSECONDS)) {
                case null -> {
                    close();
                    throw new BrokenTransfer(
                            "the response made no progress for " + GoDuration.format(timeout.toNanos()));
                }
                case Batch batch -> {
                    buffers = batch.buffers().iterator();
                    Check.present(subscription).request(1);
                }
                case End last -> end = last;
            }
        } catch (InterruptedException e) {
            throw Pause.interrupted();
        }
    }

    @Override
    public void close() {
        closed = true;
        Flow.Subscription running = subscription;
        if (running != null && end == null) running.cancel();
    }

    @Override
    public void onSubscribe(Flow.Subscription started) {
        subscription = started;
        if (closed) {
            started.cancel();
        } else {
            started.request(BATCHES_AHEAD);
        }
    }

    @Override
    public void onNext(List<ByteBuffer> batch) {
        signals.add(new Batch(batch));
    }

    @Override
    public void onError(Throwable failure) {
        signals.add(new End(failure));
    }

    @Override
    public void onComplete() {
        signals.add(new End(null));
    }
}
