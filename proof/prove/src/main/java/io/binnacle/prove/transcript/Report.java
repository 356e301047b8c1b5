package io.binnacle.prove.transcript;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The result of replaying one scenario against a server.
 *
 * @param differences the differences in each differing step, numbered from 1
 */
public record Report(String scenario, int steps, SortedMap<Integer, List<String>> differences) {
    public Report {
        differences = new TreeMap<>(differences);
    }

    /** One line: {@code kv-put: 50 of 50 steps equal}. */
    public String summary() {
        return scenario + ": " + (steps - differences.size()) + " of " + steps + " steps equal";
    }

    /** The first differences, one step per line. */
    public String detail(int most) {
        return differences.entrySet().stream()
                .limit(most)
                .map(e -> "  " + scenario + " step " + e.getKey() + ": " + String.join("; ", e.getValue()) + "\n")
                .collect(Collectors.joining());
    }
}
