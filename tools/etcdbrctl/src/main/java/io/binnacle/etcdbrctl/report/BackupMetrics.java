package io.binnacle.etcdbrctl.report;

import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.ProcessSeries;
import io.binnacle.base.metrics.Series;
import io.binnacle.toolkit.web.Response;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The values of all {@link Metric}s. Thread-safe. */
public final class BackupMetrics {
    /** Work whose duration is measured. */
    @FunctionalInterface
    public interface Work<T> {
        /** Does the work. It has succeeded unless it throws. */
        T run() throws IOException, InterruptedException;
    }

    /** Prometheus' default bounds, and more for the minutes that large databases take. */
    private static final double[] SECONDS = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 120, 600};

    private static final class Sample {
        final Histogram durations = new Histogram(SECONDS);
        long value;
    }

    private final InstantSource clock;
    private final LongSupplier nanoTime;

    // Guarded by this.
    private final Map<Metric, Map<String, Sample>> samples = new EnumMap<>(Metric.class);
    private boolean writing;
    private boolean ageKnown;

    /** The newest moment that can be restored, in monotonic time, so that no step of the clock hides its age. */
    private long storedUpToNanos;

    BackupMetrics(InstantSource clock, LongSupplier nanoTime) {
        this.clock = clock;
        this.nanoTime = nanoTime;
        for (Metric metric : Metric.values()) {
            metric.initialSeries().forEach(labels -> set(metric, 0, labels.toArray(String[]::new)));
        }
    }

    /** Sets a gauge. */
    public synchronized void set(Metric metric, long value, String... labels) {
        sample(metric, labels).value = value;
    }

    /** Increases a counter. */
    public synchronized void add(Metric metric, long amount, String... labels) {
        sample(metric, labels).value += amount;
    }

    /** Runs work and records its duration in a histogram whose last label is {@code succeeded}. */
    public <T> T timed(Metric metric, Work<T> work, String... otherLabels) throws IOException, InterruptedException {
        long began = nanoTime.getAsLong();
        boolean succeeded = false;
        try {
            T result = work.run();
            succeeded = true;
            return result;
        } finally {
            took(metric, nanoTime.getAsLong() - began, succeeded, otherLabels);
        }
    }

    /** Records a duration in a histogram whose last label is {@code succeeded}. */
    synchronized void took(Metric metric, long nanos, boolean succeeded, String... otherLabels) {
        String[] labels = Arrays.copyOf(otherLabels, otherLabels.length + 1);
        labels[otherLabels.length] = Boolean.toString(succeeded);
        sample(metric, labels).durations.observeNanos(nanos);
    }

    /** Records that every change up to a time is stored. A future time says nothing. */
    synchronized void storedUpTo(Instant at) {
        Duration age = Duration.between(at, clock.instant());
        if (age.isNegative()) return;
        storedUpToNanos = nanoTime.getAsLong() - TimeUnit.NANOSECONDS.convert(age);
        ageKnown = true;
    }

    /** Like {@link #storedUpTo}, for a time that is read from the store. It counts only while nothing else is known. */
    synchronized void storedAtLeastUpTo(Instant at) {
        if (!ageKnown) storedUpTo(at);
    }

    /** Records that this process's turn begins or ends. A writer that knows of no backup ages from its start. */
    public synchronized void writing(boolean writing) {
        this.writing = writing;
        ageKnown = false;
        storedUpToNanos = nanoTime.getAsLong();
        set(Metric.BACKUP_WRITER, writing ? 1 : 0);
        set(Metric.BACKUP_HEALTHY, 0);
        set(Metric.BACKUP_REFUSED_CLUSTERS, 0);
    }

    /** The page that Prometheus scrapes. */
    public Response page() {
        set(Metric.NETWORK_RECEIVED_BYTES, (long) ProcessSeries.octets("InOctets"));
        set(Metric.NETWORK_TRANSMITTED_BYTES, (long) ProcessSeries.octets("OutOctets"));
        Series series = new Series();
        series.family(this::write);
        ProcessSeries.add(series);
        return Response.of(200, "text/plain; version=0.0.4; charset=utf-8; escaping=underscores", series.text());
    }

    private synchronized void write(StringBuilder out) {
        long ageNanos = writing ? nanoTime.getAsLong() - storedUpToNanos : 0;
        set(Metric.BACKUP_AGE_SECONDS, TimeUnit.NANOSECONDS.toSeconds(ageNanos));
        samples.forEach((metric, series) -> {
            Series.head(out, metric.served(), metric.type, metric.help);
            series.forEach((labels, sample) -> {
                if (metric.type.equals("histogram")) {
                    Series.lines(out, metric.served(), labels, sample.durations);
                } else {
                    Series.line(out, metric.served(), labels, (double) sample.value);
                }
            });
        });
    }

    private Sample sample(Metric metric, String... values) {
        List<String> names = metric.labels();
        if (names.size() != values.length) throw new IllegalArgumentException(metric + " has the labels " + names);
        StringJoiner labels = new StringJoiner(",");
        for (int at = 0; at < values.length; at++) {
            labels.add(names.get(at) + "=\"" + Series.escaped(values[at]) + "\"");
        }
        return samples.computeIfAbsent(metric, _ -> new TreeMap<>())
                .computeIfAbsent(labels.toString(), _ -> new Sample());
    }
}
