package io.binnacle.prove.twins;

import java.time.Duration;
import java.util.Optional;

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

    boolean isGood() {
        return failure.isEmpty() && lost == 0 && stranger.isEmpty();
    }

    /**
     * Describes how this is worse than etcd's observation at the same point, or returns empty. A lost write or a
     * stranger counts even if etcd did not get that far.
     */
    Optional<String> violation(Optional<TwinObservation> etcd) {
        if (lost > 0 || !stranger.isEmpty()) return Optional.of(this + logs);
        return etcd.filter(TwinObservation::isGood)
                .filter(twin -> !isGood() || took.compareTo(twin.took.plus(slack)) > 0)
                .map(twin -> this + ", but on etcd " + twin + logs);
    }

    @Override
    public String toString() {
        return point + ": "
                + (lost > 0 ? lost + " writes lost" : failure.isEmpty() ? took.toMillis() + " ms" : failure)
                + (stranger.isEmpty() ? "" : ", and " + stranger);
    }
}
