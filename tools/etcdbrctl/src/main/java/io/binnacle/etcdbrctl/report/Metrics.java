package io.binnacle.etcdbrctl.report;

import io.binnacle.base.Histogram;
import io.binnacle.base.metrics.ProcessSeries;
import io.binnacle.base.metrics.Series;
import io.binnacle.etcdbrctl.http.Response;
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
import org.jspecify.annotations.Nullable;

/** The values of all {@link Metric}s. Thread-safe. */
public final class Metrics {
    /** The kinds of objects in a store. */
    public enum Kind {
        /** A piece of an upload. */
        CHUNK("Chunk"),
        /** A base. */
        FULL("Full"),
        /** A run of changes. */
        DELTA("Incr");

        final String label;

        Kind(String label) {
            this.label = label;
        }
    }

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
        double value;
    }

    private final InstantSource clock;

    // Guarded by this.
    private final Map<Metric, Map<String, Sample>> samples = new EnumMap<>(Metric.class);
    private @Nullable Instant storedUpTo;

    Metrics(InstantSource clock) {
        this.clock = clock;
        for (Metric metric : Metric.values()) {
            metric.initialSeries().forEach(labels -> set(metric, 0, labels.toArray(String[]::new)));
        }
    }

    /** Sets a gauge. */
    public synchronized void set(Metric metric, double value, String... labels) {
        sample(metric, labels).value = value;
    }

    /** Increases a counter. */
    public synchronized void add(Metric metric, double amount, String... labels) {
        sample(metric, labels).value += amount;
    }

    /** Runs work and records its duration in a histogram whose last label is {@code succeeded}. */
    public <T> T timed(Metric metric, Work<T> work, String... otherLabels) throws IOException, InterruptedException {
        long began = System.nanoTime();
        boolean succeeded = false;
        try {
            T result = work.run();
            succeeded = true;
            return result;
        } finally {
            took(metric, System.nanoTime() - began, succeeded, otherLabels);
        }
    }

    /** Records a duration in a histogram whose last label is {@code succeeded}. */
    public synchronized void took(Metric metric, long nanos, boolean succeeded, String... otherLabels) {
        String[] labels = Arrays.copyOf(otherLabels, otherLabels.length + 1);
        labels[otherLabels.length] = Boolean.toString(succeeded);
        sample(metric, labels).durations.observeNanos(nanos);
    }

    /** Records the newest object of a kind. */
    public void latest(Kind kind, long revision, Instant at) {
        set(Metric.SNAPSHOT_LATEST_REVISION, (double) revision, kind.label);
        set(Metric.SNAPSHOT_LATEST_TIMESTAMP, (double) at.getEpochSecond(), kind.label);
    }

    /** Records an attempt to store an object. */
    public void snapshotTook(Kind kind, Duration time, boolean succeeded) {
        took(Metric.SNAPSHOT_DURATION_SECONDS, time.toNanos(), succeeded, kind.label);
    }

    /** Records the sizes of an object that was stored. */
    public void stored(Kind kind, long rawBytes, long storedBytes) {
        add(Metric.SNAPSHOT_RAW_BYTES_TOTAL, (double) rawBytes, kind.label);
        add(Metric.SNAPSHOT_STORED_BYTES_TOTAL, (double) storedBytes, kind.label);
        add(Metric.SNAPSTORE_SIZE_BYTES, (double) storedBytes);
    }

    /** Records whether the cluster has changed since the newest object of a kind. */
    public void required(Kind kind, boolean changed) {
        set(Metric.SNAPSHOT_REQUIRED, changed ? 1 : 0, kind.label);
    }

    /** Records what follows the newest base. */
    public void chain(long deltas, long revisions) {
        set(Metric.SNAPSTORE_LATEST_DELTAS_TOTAL, (double) deltas);
        set(Metric.SNAPSTORE_LATEST_DELTAS_REVISIONS_TOTAL, (double) revisions);
    }

    /** Counts objects that garbage collection deleted, or failed to. */
    public void collected(Kind kind, long count, boolean succeeded) {
        add(Metric.SNAPSHOT_GC_TOTAL, (double) count, kind.label, Boolean.toString(succeeded));
    }

    /** Records the size of all objects in the store. */
    public void storeBytes(long bytes) {
        set(Metric.SNAPSTORE_SIZE_BYTES, (double) bytes);
    }

    /** Records that every change up to a time is stored. */
    public synchronized void current(Instant at, long lagRevisions) {
        storedUpTo = at;
        set(Metric.BACKUP_LAG_REVISIONS, (double) lagRevisions);
    }

    /** Records the outcome of a trial restore. */
    public void verified(Instant at, boolean succeeded) {
        set(Metric.VERIFICATION_FAILED, succeeded ? 0 : 1);
        if (succeeded) set(Metric.VERIFICATION_LATEST_TIMESTAMP, (double) at.getEpochSecond());
    }

    /** Records that this process's turn begins or ends. A writer that never stores anything ages from its start. */
    public synchronized void writing(boolean writing) {
        set(Metric.BACKUP_WRITER, writing ? 1 : 0);
        if (writing && storedUpTo == null) storedUpTo = clock.instant();
    }

    /** The page that Prometheus scrapes. */
    public Response page() {
        set(Metric.NETWORK_RECEIVED_BYTES, ProcessSeries.octets("InOctets"));
        set(Metric.NETWORK_TRANSMITTED_BYTES, ProcessSeries.octets("OutOctets"));
        Series series = new Series();
        series.family(this::write);
        ProcessSeries.add(series);
        return Response.of(200, "text/plain; version=0.0.4; charset=utf-8; escaping=underscores", series.text());
    }

    private synchronized void write(StringBuilder out) {
        boolean writer = sample(Metric.BACKUP_WRITER).value == 1;
        long ageMillis = writer && storedUpTo != null ? clock.millis() - storedUpTo.toEpochMilli() : 0;
        set(Metric.BACKUP_AGE_SECONDS, Math.max(0, ageMillis) / 1000.0);
        samples.forEach((metric, series) -> {
            Series.head(out, metric.served(), metric.type, metric.help);
            series.forEach((labels, sample) -> {
                if (metric.type.equals("histogram")) {
                    Series.lines(out, metric.served(), labels, sample.durations);
                } else {
                    Series.line(out, metric.served(), labels, sample.value);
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
