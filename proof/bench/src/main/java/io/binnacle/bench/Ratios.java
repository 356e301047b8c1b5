package io.binnacle.bench;

import io.binnacle.bench.operations.Cost;
import io.binnacle.bench.scenario.Figures;
import java.util.Arrays;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * Our costs of one operation beside those of other programs, turn by turn.
 *
 * @param theirs empty if they lack the operation; every ratio is then NaN
 */
record Ratios(List<Cost> ours, List<Cost> theirs) {

    /** An operation has regressed if it takes this much of the earlier time in each pair of turns. */
    private static final double REGRESSION_MIN = 1.25;

    double time() {
        return median(Cost::nanos);
    }

    double cpu() {
        return median(Cost::cpuNanos);
    }

    boolean isRegression() {
        return !theirs.isEmpty() && Arrays.stream(each(Cost::nanos)).allMatch(ratio -> ratio >= REGRESSION_MIN);
    }

    private double median(ToDoubleFunction<Cost> figure) {
        return theirs.isEmpty() ? Double.NaN : Figures.median(each(figure));
    }

    private double[] each(ToDoubleFunction<Cost> figure) {
        return IntStream.range(0, theirs.size())
                .mapToDouble(turn -> figure.applyAsDouble(ours.get(turn)) / figure.applyAsDouble(theirs.get(turn)))
                .toArray();
    }
}
