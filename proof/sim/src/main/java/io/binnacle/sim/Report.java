package io.binnacle.sim;

import io.binnacle.sim.fault.FaultKind;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Violation;
import java.util.Map;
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
        long simulatedNanos,
        long cpuNanos,
        @Nullable Violation violation) {

    private static final int COMPLETED_MIN = 500;
    private static final int LEADER_CHANGES_MIN = 3;
    private static final int FAULTS_MIN = 10;
    private static final int KINDS_MIN = 4;
    /** With fewer seeds than this, low activity may be just bad luck. */
    private static final int SEEDS_MIN = 10;

    int faultCount() {
        int sum = 0;
        for (int count : faults.values()) sum += count;
        return sum;
    }

    /** Whether enough happened for the seed to be meaningful. */
    boolean counts() {
        return completed >= COMPLETED_MIN
                && leaderChanges >= LEADER_CHANGES_MIN
                && faultCount() >= FAULTS_MIN
                && faults.size() >= KINDS_MIN;
    }

    /** Whether a run of this many seeds is conclusive: at least half of them must be meaningful. */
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
