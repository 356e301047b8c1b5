package io.binnacle.sim;

import io.binnacle.sim.check.Situation;
import io.binnacle.sim.fault.FaultKind;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sum of a run's reports. */
final class Tally {

    /** In this many seeds, even a situation of one seed in 500 is expected ten times. */
    static final int SEEDS_FOR_ALL_SITUATIONS = 5_000;

    private final Map<FaultKind, Integer> faults = new EnumMap<>(FaultKind.class);
    /** In how many seeds each occurred. */
    private final Map<Situation, Integer> situations = new EnumMap<>(Situation.class);

    private int seeds;
    private long completed;
    private long leaderChanges;
    private long cpuNanos;

    void add(Report report) {
        seeds++;
        completed += report.completed();
        leaderChanges += report.leaderChanges();
        cpuNanos += report.cpuNanos();
        report.faults().forEach((kind, times) -> faults.merge(kind, times, Integer::sum));
        report.situations().forEach(situation -> situations.merge(situation, 1, Integer::sum));
    }

    int seeds() {
        return seeds;
    }

    /** The situations and faults that never occurred, once there were so many seeds that chance does not explain it. */
    List<String> missed() {
        if (seeds < SEEDS_FOR_ALL_SITUATIONS) return List.of();
        Stream<String> unseen = Arrays.stream(Situation.values())
                .filter(situation -> !situations.containsKey(situation))
                .map(Situation::label);
        Stream<String> unstruck = Arrays.stream(FaultKind.values())
                .filter(kind -> kind != FaultKind.BROKEN_MINORITY && !faults.containsKey(kind)) // lean seeds have none
                .map(FaultKind::label);
        return Stream.concat(unseen, unstruck).toList();
    }

    String text() {
        String occurred = Arrays.stream(Situation.values())
                .map(situation -> situation.label() + " " + situations.getOrDefault(situation, 0))
                .collect(Collectors.joining(", "));
        return "%d seeds, %d operations, %d leader changes, %.2f CPU seconds a seed%nfaults: %s%nseeds with: %s"
                .formatted(
                        seeds,
                        completed,
                        leaderChanges,
                        cpuNanos / 1e9 / Math.max(1, seeds),
                        FaultKind.text(faults),
                        occurred);
    }
}
