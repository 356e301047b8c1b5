package io.binnacle.bench.load;

import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;
import org.jspecify.annotations.Nullable;

/** Counts responses. Thread-safe. */
final class LoadRecorder {

    private static final long LATENCY_NANOS_MAX = 600_000_000_000L;

    private final ConcurrentHistogram latencies = new ConcurrentHistogram(1_000, LATENCY_NANOS_MAX, 3);
    private final AtomicLong answered = new AtomicLong();
    private final AtomicLong failed = new AtomicLong();
    private final AtomicReference<@Nullable String> firstFailure = new AtomicReference<>();
    private final long startNanos = System.nanoTime();

    void ended(Status status, long sinceNanos) {
        if (status.isOk()) {
            latencies.recordValue(Math.clamp(System.nanoTime() - sinceNanos, 0, LATENCY_NANOS_MAX));
            answered.incrementAndGet();
        } else {
            failed.incrementAndGet();
            firstFailure.compareAndSet(null, status.getCode() + ": " + status.getDescription());
        }
    }

    /** The result so far; {@code unanswered} requests count as failed. */
    LoadResult result(long unanswered) {
        if (unanswered > 0) firstFailure.compareAndSet(null, unanswered + " without an answer");
        return new LoadResult(
                answered.get(),
                failed.get() + unanswered,
                System.nanoTime() - startNanos,
                LoadResult.latencies(latencies.copy()),
                Objects.requireNonNullElse(firstFailure.get(), ""));
    }
}
