package io.binnacle.bench;

import io.binnacle.bench.scenario.Figures;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Paired runs of one scenario on both servers, and the resulting table. Ratios are computed within each back-to-back
 * pair, so that slow drift in machine performance cancels out.
 */
final class Comparison {

    /** Begins the line that reports a failed check. */
    static final String FAILED = "**CHECK FAILED** ";

    private final String nameOfA;
    private final String nameOfB;
    private final List<Figures> a = new ArrayList<>();
    private final List<Figures> b = new ArrayList<>();

    Comparison(String nameOfA, String nameOfB) {
        this.nameOfA = nameOfA;
        this.nameOfB = nameOfB;
    }

    void add(Figures ofA, Figures ofB) {
        a.add(ofA);
        b.add(ofB);
    }

    /** The failures from all runs, with server and run number. */
    List<String> failures() {
        List<String> failures = new ArrayList<>();
        for (int run = 0; run < a.size(); run++) {
            for (String failure : a.get(run).failures()) failures.add(nameOfA + ", run " + (run + 1) + ": " + failure);
            for (String failure : b.get(run).failures()) failures.add(nameOfB + ", run " + (run + 1) + ": " + failure);
        }
        return failures;
    }

    /**
     * A Markdown table with the median and range for each server and for the per-pair ratios; empty before the first
     * pair. If only the first server was measured, it has only that column.
     */
    String table() {
        if (a.isEmpty()) return "";
        if (b.getFirst().all().isEmpty()) return tableOfA();
        StringBuilder table =
                new StringBuilder("| figure | %1$s | %2$s | %1$s / %2$s | better |\n|---|---:|---:|---:|---|\n"
                        .formatted(nameOfA, nameOfB));
        for (Figures.Figure figure : a.getFirst().all()) {
            double[] ofA = values(a, figure.name());
            double[] ofB = values(b, figure.name());
            double[] ratios = new double[ofA.length];
            for (int run = 0; run < ratios.length; run++) ratios[run] = ofA[run] / ofB[run];
            table.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %s | %s | %s |%n",
                    figure.name(),
                    spread(ofA),
                    spread(ofB),
                    spread(ratios),
                    better(ratios, figure.moreIsBetter())));
        }
        return table.toString();
    }

    private String tableOfA() {
        StringBuilder table = new StringBuilder("| figure | " + nameOfA + " |\n|---|---:|\n");
        for (Figures.Figure figure : a.getFirst().all()) {
            table.append("| %s | %s |\n".formatted(figure.name(), spread(values(a, figure.name()))));
        }
        return table.toString();
    }

    /** Names a server only if it won every pair of runs by more than 5%. */
    private String better(double[] ratios, boolean moreIsBetter) {
        if (Arrays.stream(ratios).allMatch(ratio -> ratio > 1.05)) return moreIsBetter ? nameOfA : nameOfB;
        if (Arrays.stream(ratios).allMatch(ratio -> ratio < 1 / 1.05)) return moreIsBetter ? nameOfB : nameOfA;
        return "–";
    }

    private static double[] values(List<Figures> runs, String figure) {
        return runs.stream().mapToDouble(run -> run.value(figure)).toArray();
    }

    private static String spread(double[] values) {
        double least = Arrays.stream(values).min().orElse(Double.NaN);
        double most = Arrays.stream(values).max().orElse(Double.NaN);
        double median = Figures.median(values);
        return number(median)
                + (values.length == 1 || Double.isNaN(median) ? "" : " (" + number(least) + "–" + number(most) + ")");
    }

    /** Three significant digits, which is more than the runs agree on. */
    static String number(double value) {
        if (!Double.isFinite(value)) return "–";
        double size = Math.abs(value);
        return String.format(
                Locale.ROOT,
                size >= 100 || value == 0 ? "%.0f" : size >= 10 ? "%.1f" : size >= 1 ? "%.2f" : "%.3f",
                value);
    }
}
