package io.binnacle.bench.scenario;

import io.binnacle.bench.load.LoadResult;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The measurements from one run of a scenario on one server. */
public final class Figures {

    /** A measurement: its name with unit, and whether higher is better. */
    public record Figure(String name, boolean moreIsBetter, double value) {}

    private final List<Figure> figures = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    /** Adds a measurement for which lower is better; NaN if it is unavailable. */
    public void less(String name, double value) {
        figures.add(new Figure(name, false, value));
    }

    /** Adds a measurement for which higher is better. */
    void more(String name, double value) {
        figures.add(new Figure(name, true, value));
    }

    /** Adds a load's median and 99th percentile, with a prefix before each name. */
    void latency(String prefix, LoadResult result) {
        less(prefix + "p50 ms", result.millis(50));
        less(prefix + "p99 ms", result.millis(99));
    }

    /** Adds the measurements and failures of one part of a run, with a prefix before each name. */
    void add(String prefix, Figures part) {
        for (Figure figure : part.figures) {
            figures.add(new Figure(prefix + figure.name(), figure.moreIsBetter(), figure.value()));
        }
        failures.addAll(part.failures);
    }

    /** Records a failure unless the condition holds. */
    void check(boolean claim, String failure) {
        if (!claim) failures.add(failure);
    }

    /** The median of a non-empty array; for an even count, the mean of the two middle values. */
    public static double median(double[] values) {
        double[] sorted = values.clone();
        Arrays.sort(sorted);
        int half = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
    }

    /** The measurement of this name; NaN if there is none. */
    public double value(String name) {
        return figures.stream()
                .filter(each -> each.name().equals(name))
                .mapToDouble(Figure::value)
                .findFirst()
                .orElse(Double.NaN);
    }

    /** The figures, in the order they were added. */
    public List<Figure> all() {
        return List.copyOf(figures);
    }

    /** The failed checks. If there are any, the run's measurements are unreliable. */
    public List<String> failures() {
        return List.copyOf(failures);
    }
}
