package io.binnacle.sim;

import io.binnacle.sim.check.Situation;
import io.binnacle.sim.fault.FaultKind;
import io.binnacle.sim.world.Violation;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The result of one seed.
 *
 * @param traceHash a hash of everything that happened
 * @param completed the number of client operations that got a response
 * @param simulatedNanos elapsed virtual time
 * @param cpuNanos CPU time of the thread that ran the seed
 * @param violation the violation found, or null
 */
record Report(
        long seed,
        int members,
        long traceHash,
        long events,
        int completed,
        int leaderChanges,
        int hashesCompared,
        int snapshots,
        long revision,
        Map<FaultKind, Integer> faults,
        Set<Situation> situations,
        long simulatedNanos,
        long cpuNanos,
        @Nullable Violation violation) {

    /** Simulated seconds per second of CPU. */
    double speed() {
        return (double) simulatedNanos / Math.max(1, cpuNanos);
    }

    String line() {
        return ("seed %d: %s, %d members, trace %016x, %d events, %d operations, revision %d, "
                        + "%d leader changes, %d hashes compared, %d snapshots, %.0f× (%s)")
                .formatted(
                        seed,
                        violation != null ? "VIOLATION" : "ok",
                        members,
                        traceHash,
                        events,
                        completed,
                        revision,
                        leaderChanges,
                        hashesCompared,
                        snapshots,
                        speed(),
                        FaultKind.text(faults));
    }
}
