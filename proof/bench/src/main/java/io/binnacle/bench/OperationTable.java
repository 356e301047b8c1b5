package io.binnacle.bench;

import io.binnacle.bench.operations.Cost;
import io.binnacle.bench.scenario.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The results of {@code bin/bench all}, with the worst ratio first. */
final class OperationTable {

    /** {@code ratios} are to etcd, and then to the earlier commits. */
    private record Row(String name, double millis, List<Ratios> ratios) {
        double worst() {
            return ratios.stream()
                    .mapToDouble(Ratios::time)
                    .filter(Double::isFinite)
                    .max()
                    .orElse(0);
        }

        String text() {
            return ratios.stream()
                    .map(each -> Comparison.number(each.time()) + " (" + Comparison.number(each.cpu()) + ")")
                    .collect(Collectors.joining(" | ", "| " + name + " | " + Comparison.number(millis) + " | ", " |"));
        }
    }

    private final List<String> others;
    private final List<Row> rows = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    /** {@code others} are the names of etcd, and of the earlier commits. */
    OperationTable(List<String> others) {
        this.others = others;
    }

    /** Adds the turns of each set of programs, with ours first. Returns the new line of the table. */
    String add(String name, List<List<Cost>> turns) {
        List<Cost> ours = turns.getFirst();
        double nanos = Figures.median(ours.stream().mapToDouble(Cost::nanos).toArray());
        rows.add(new Row(
                name,
                nanos / 1e6,
                turns.stream().skip(1).map(theirs -> new Ratios(ours, theirs)).toList()));
        for (int other = 1; other < others.size(); other++) {
            if (rows.getLast().ratios.get(other).isRegression())
                failures.add(name + " is a quarter slower than on " + others.get(other) + " in each run");
        }
        return rows.getLast().text();
    }

    void failed(String name) {
        failures.add(name + " could not be timed");
    }

    /** A sentence for each operation that has failed, or become slower since an earlier commit. */
    List<String> failures() {
        return failures;
    }

    String text() {
        StringBuilder text = new StringBuilder("| operation | ms |");
        for (String other : others) text.append(" time (CPU) / ").append(other).append(" |");
        text.append("\n|---|---:|").append("---:|".repeat(others.size())).append('\n');
        rows.stream()
                .sorted(Comparator.comparingDouble(Row::worst).reversed())
                .forEach(row -> text.append(row.text()).append('\n'));
        text.append("| **the median operation** | |");
        for (int at = 0; at < others.size(); at++)
            text.append(' ').append(Comparison.number(medianTime(at))).append(" |");
        return text.append('\n').toString();
    }

    private double medianTime(int other) {
        double[] ratios = rows.stream()
                .mapToDouble(row -> row.ratios.get(other).time())
                .filter(Double::isFinite)
                .toArray();
        return ratios.length == 0 ? Double.NaN : Figures.median(ratios);
    }
}
