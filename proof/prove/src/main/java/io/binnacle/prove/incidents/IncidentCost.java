package io.binnacle.prove.incidents;

import java.time.Duration;
import java.util.Locale;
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
        | incident | server | ended by itself | outage | failed requests | wrong reads | p99 | steps by hand | writes lost |
        |---|---|---:|---:|---:|---:|---:|---:|---:|
        """;

    /** A row under {@link #HEADER}. */
    String line(String incident, String server) {
        return String.format(
                Locale.ROOT,
                "| %s | %s | %s | %.1f s | %d | %d | %d ms | %d%s | %d |",
                incident,
                server,
                endedAfter == null ? "no" : endedAfter.toSeconds() + " s",
                outage.toMillis() / 1000.0,
                failed,
                wrong,
                p99.toMillis(),
                steps,
                cured ? "" : ", in vain",
                lost);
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
