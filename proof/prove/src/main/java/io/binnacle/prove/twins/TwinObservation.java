package io.binnacle.prove.twins;

import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one site showed at one point of a script.
 *
 * @param failure why it did not serve as it should; empty if it did
 * @param lost how many acknowledged writes are gone that the script has not destroyed
 * @param stranger who has answered with the id of another cluster; empty if nobody has
 * @param took how long it was until the last host served
 * @param slack by how much it may be later than its twin, since elections are random and processes must start
 * @param logs the last lines of each host's log
 */
record TwinObservation(
        String point, String failure, int lost, String stranger, Duration took, Duration slack, String logs) {

    /** How an observation is worse than etcd's. */
    record Violation(String text, boolean concernsData) {
        /** A script goes on after a slow step, so the first violation could hide a later loss. */
        static Optional<Violation> worst(Stream<Violation> found) {
            return found.reduce((first, later) -> later.concernsData && !first.concernsData ? later : first);
        }

        Violation at(String site) {
            return new Violation(site + ": " + text, concernsData);
        }
    }

    boolean isGood() {
        return failure.isEmpty() && lost == 0 && stranger.isEmpty();
    }

    /**
     * Describes how this is worse than etcd's observation at the same point, or returns empty. A lost write or a
     * stranger counts even if etcd did not get that far.
     */
    Optional<Violation> violation(Optional<TwinObservation> etcd) {
        if (lost > 0 || !stranger.isEmpty()) return Optional.of(new Violation(this + logs, true));
        return etcd.filter(TwinObservation::isGood)
                .filter(twin -> !isGood() || took.compareTo(twin.took.plus(slack)) > 0)
                .map(twin -> new Violation(this + ", but on etcd " + twin + logs, false));
    }

    @Override
    public String toString() {
        return point + ": "
                + (lost > 0 ? lost + " writes lost" : failure.isEmpty() ? took.toMillis() + " ms" : failure)
                + (stranger.isEmpty() ? "" : ", and " + stranger);
    }
}
