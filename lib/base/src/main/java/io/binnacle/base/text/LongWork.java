package io.binnacle.base.text;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Reports the progress of one piece of work every ten seconds, so short work reports nothing. Not thread-safe. */
public final class LongWork {
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final LongSupplier nanoTime;
    private final Consumer<String> report;
    private long reportedNanos;

    /** The work begins now. {@code report} gets texts such as {@code 1.5 GB of 30 GB (5%)}. */
    public LongWork(LongSupplier nanoTime, Consumer<String> report) {
        this.nanoTime = nanoTime;
        this.report = report;
        this.reportedNanos = nanoTime.getAsLong();
    }

    /** Records how far the work has come. A total of 0 is unknown. Reads the clock, so call it once per batch. */
    public void reached(long doneBytes, long totalBytes) {
        long now = nanoTime.getAsLong();
        if (now - reportedNanos < PERIOD_NANOS) return;
        reportedNanos = now;
        String share = totalBytes <= 0
                ? ""
                : " of " + HumanBytes.format(totalBytes) + " (" + Math.min(100, 100 * doneBytes / totalBytes) + "%)";
        report.accept(HumanBytes.format(doneBytes) + share);
    }
}
