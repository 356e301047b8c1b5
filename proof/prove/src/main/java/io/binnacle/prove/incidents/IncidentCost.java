package io.binnacle.prove.incidents;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an incident cost on one server.
 *
 * @param endedAfter from the injection of the fault; null unless it ended by itself
 * @param problem what was wrong when the waiting ended, with the members' logs; empty if nothing was
 * @param cured whether all was well at the end, if need be by hand
 * @param steps how many commands the operator ran
 */
record IncidentCost(
        @Nullable Duration endedAfter,
        String problem,
        boolean cured,
        Duration outage,
        long failed,
        long wrong,
        Duration p99,
        int steps,
        long lost) {

    static final String HEADER = """
        | incident | ended by itself | outage, s | failed requests | wrong reads | p99, ms | steps by hand | writes lost |
        |---|---:|---:|---:|---:|---:|---:|---:|
        """;

    /** A row under {@link #HEADER}. Each cell has one value for each server, as in "0.5 / 0.0". */
    static String line(String incident, List<IncidentCost> byServer) {
        return Stream.<Function<IncidentCost, Object>>of(
                        cost -> cost.endedAfter == null ? "no" : cost.endedAfter.toSeconds() + " s",
                        cost -> String.format(Locale.ROOT, "%.1f", cost.outage.toMillis() / 1000.0),
                        IncidentCost::failed,
                        IncidentCost::wrong,
                        cost -> cost.p99.toMillis(),
                        cost -> cost.steps + (cost.cured ? "" : ", in vain"),
                        IncidentCost::lost)
                .map(column ->
                        byServer.stream().map(column).map(Object::toString).collect(Collectors.joining(" / ")))
                .collect(Collectors.joining(" | ", "| " + incident + " | ", " |"));
    }

    /** How this breaks Binnacle's promise; empty if it keeps it. */
    String violation(Incident incident) {
        if (incident.has(Incident.Trait.BY_HAND)) {
            if (endedAfter != null) return "it ended without a person";
            return cured ? "" : "its cure failed: " + problem;
        }
        if (endedAfter == null) return "it did not end by itself: " + problem;
        return lost == 0 ? "" : lost + " acknowledged writes are lost";
    }
}
