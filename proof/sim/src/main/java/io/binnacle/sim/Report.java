package io.binnacle.sim;

import io.binnacle.sim.fault.FaultKind;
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
    /** A lower bound on the share of long seeds that count. The others drew few faults, or few kinds, on purpose. */
    private static final double COUNTING_SHARE = 2.0 / 3;
    /** A healthy run falls this many standard deviations short about once in a million. */
    private static final int DEVIATIONS = 5;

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

    /** Whether a run is conclusive: half of its seeds count, or it is so short that chance explains the shortfall. */
    static boolean suffices(int seeds, int counted) {
        double deviation = Math.sqrt(seeds * COUNTING_SHARE * (1 - COUNTING_SHARE));
        return counted * 2 >= seeds || counted >= seeds * COUNTING_SHARE - DEVIATIONS * deviation;
    }

    /** Simulated seconds per second of CPU. */
    double speed() {
        return (double) simulatedNanos / Math.max(1, cpuNanos);
    }

    String line() {
        return ("seed %d: %s, %d members, trace %016x, %d events, %d operations, revision %d, "
                        + "%d leader changes, %d hashes compared, %d snapshots, %.0f× (%s)")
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
                        FaultKind.text(faults));
    }
}
