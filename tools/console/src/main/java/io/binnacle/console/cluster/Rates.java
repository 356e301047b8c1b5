package io.binnacle.console.cluster;

import io.binnacle.client.status.Scrape;
import io.binnacle.console.contract.Contract;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Turns the members' counters into the points of a chart. Thread-safe. */
final class Rates {
    private static final int POINTS_MAX = 450;

    /** Counters that are further apart say nothing about now. */
    private static final double GAP_SECONDS_MAX = 30;

    /** A point has a number for each component of {@link Contract.Series}, in that order. */
    private static final int COLUMNS = 7;

    private static final String CALLS = "grpc_server_handled_total";
    private static final Set<String> READS = Set.of("Range", "RangeStream");
    private static final Set<String> WRITES = Set.of("Put", "DeleteRange", "Txn", "LeaseGrant", "LeaseRevoke");

    /** A stream ends with {@code Canceled}, and {@code OutOfRange} is how the console finds the oldest revision. */
    private static final Set<String> HARMLESS = Set.of("OK", "Canceled", "OutOfRange");

    private final Deque<List<@Nullable Number>> points = new ArrayDeque<>();
    private Map<Long, Scrape> previous = Map.of();
    private Instant previousTime = Instant.EPOCH;

    /** Takes the pages of the members that answered. */
    synchronized void add(Instant time, Map<Long, Scrape> pages) {
        double seconds = Duration.between(previousTime, time).toMillis() / 1e3;
        List<@Nullable Number> point = new ArrayList<>(List.of(time.toEpochMilli() / 1e3));
        if (seconds > 0 && seconds <= GAP_SECONDS_MAX && pages.keySet().stream().anyMatch(previous::containsKey)) {
            Map<String, Double> methods = growth(pages, CALLS, "grpc_method");
            point.add(sum(methods, READS::contains) / seconds);
            point.add(sum(methods, WRITES::contains) / seconds);
            point.add(sum(growth(pages, CALLS, "grpc_code"), code -> !HARMLESS.contains(code)) / seconds);
            Map<String, Double> requests = growth(pages, "etcd_server_request_duration_seconds_bucket", "le");
            point.add(quantileMillis(requests, 0.5));
            point.add(quantileMillis(requests, 0.99));
            point.add(quantileMillis(growth(pages, "etcd_disk_wal_fsync_duration_seconds_bucket", "le"), 0.99));
        }
        while (point.size() < COLUMNS) point.add(null);
        if (seconds <= 0) points.clear(); // the clock has stepped back
        points.add(point);
        if (points.size() > POINTS_MAX) points.remove();
        previous = pages;
        previousTime = time;
    }

    /** A counter's increase by label, summed over the members that have not restarted since the last scrape. */
    private Map<String, Double> growth(Map<Long, Scrape> pages, String name, String label) {
        Map<String, Double> growth = new HashMap<>();
        pages.forEach((member, page) -> {
            Scrape before = previous.get(member);
            if (before == null || page.sum(name) < before.sum(name)) return;
            Map<String, Double> then = before.by(name, label);
            page.by(name, label)
                    .forEach((value, now) ->
                            growth.merge(value, Math.max(0, now - then.getOrDefault(value, 0.0)), Double::sum));
        });
        return growth;
    }

    private static double sum(Map<String, Double> values, Predicate<String> labels) {
        return values.entrySet().stream()
                .filter(entry -> labels.test(entry.getKey()))
                .mapToDouble(Map.Entry::getValue)
                .sum();
    }

    /** Interpolates within a bucket of a cumulative histogram, as Prometheus does. Null if it is empty. */
    static @Nullable Double quantileMillis(Map<String, Double> buckets, double quantile) {
        double rank = quantile * buckets.getOrDefault("+Inf", 0.0);
        if (rank == 0) return null;
        NavigableMap<Double, Double> counts = new TreeMap<>();
        buckets.forEach((bound, count) -> {
            if (bound.matches("[0-9]{1,9}(\\.[0-9]+)?(e[+-][0-9]{1,2})?")) counts.put(Double.valueOf(bound), count);
        });
        double low = 0;
        double below = 0;
        for (Map.Entry<Double, Double> bucket : counts.entrySet()) {
            double count = bucket.getValue();
            if (count >= rank) return 1e3 * (low + (bucket.getKey() - low) * (rank - below) / (count - below));
            low = bucket.getKey();
            below = count;
        }
        return 1e3 * low;
    }

    synchronized Contract.Series series() {
        return new Contract.Series(column(0), column(1), column(2), column(3), column(4), column(5), column(6));
    }

    private List<@Nullable Number> column(int index) {
        List<@Nullable Number> column = new ArrayList<>();
        for (List<@Nullable Number> point : points) column.add(point.get(index));
        return column;
    }
}
