package io.binnacle.sim;

import io.binnacle.sim.fault.FaultKind;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Violation;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What came of one seed.
 *
 * @param traceHash over everything that happened
 * @param completed operations of clients that were answered
 * @param simulatedNanos virtual time
 * @param cpuNanos of the thread that ran it
 * @param violation what must not have happened; null if nothing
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
        long simulatedNanos,
        long cpuNanos,
        @Nullable Violation violation) {

    private static final int COMPLETED_MIN = 500;
    private static final int LEADER_CHANGES_MIN = 3;
    private static final int FAULTS_MIN = 10;
    private static final int KINDS_MIN = 4;
    /** In that few seeds little may happen by chance. */
    private static final int SEEDS_MIN = 10;

    int faultCount() {
        int sum = 0;
        for (int count : faults.values()) sum += count;
        return sum;
    }

    /** Whether enough happened for the seed to say something. */
    boolean counts() {
        return completed >= COMPLETED_MIN
                && leaderChanges >= LEADER_CHANGES_MIN
                && faultCount() >= FAULTS_MIN
                && faults.size() >= KINDS_MIN;
    }

    /** Whether a run of this many seeds is conclusive: half of them must count. */
    static boolean suffices(int seeds, int counted) {
        return seeds < SEEDS_MIN || counted * 2 >= seeds;
    }

    /** Simulated seconds per second of CPU. */
    double speed() {
        return (double) simulatedNanos / Math.max(1, cpuNanos);
    }

    String line() {
        return "seed %d: %s, %d members, trace %016x, %d events, %d operations, revision %d, %d leader changes, %d hashes compared, %d snapshots, %.0f× (%s)"
                .formatted(
                        seed,
                        violation != null ? "VIOLATION" : counts() ? "ok" : "ok, too little happened",
                        members,
                        traceHash,
                        events,
                        completed,
                        revision,
                        leaderChanges,
                        hashesCompared,
                        snapshots,
                        speed(),
                        Faults.text(faults));
    }
}
