package io.binnacle.archive.catalog;

/**
 * Where and why a cluster begins a timeline.
 *
 * @param lineage the store when this was decided
 * @param branch whose journal gets it, or {@link #NEW_BRANCH}
 * @param ground which must still hold when the timeline begins
 */
public record Opening(Lineage lineage, long branch, long clusterId, Arrival arrival, String reason, Ground ground) {

    public static final long NEW_BRANCH = -1;

    /** What lets a cluster take the trunk from another. */
    public sealed interface Ground {
        Ground NONE = new None();

        record None() implements Ground {}

        /** A person chose its branch. */
        record Chosen(Ownership.Ruling ruling) implements Ground {}

        /** A person accepted it before it had a timeline. */
        record Accepted(Ownership.Claim consent) implements Ground {}

        /** Its member restored itself from the main timeline. */
        record Heir(Ownership.Claim claim) implements Ground {}
    }

    /** Places a cluster. Only a ground changes the main timeline; any other new cluster gets a branch. */
    public static Opening of(Lineage lineage, long cluster, Arrival arrival, String reason) {
        Ground ground = switch (arrival) {
            case Arrival.Resumed unused -> Ground.NONE;
            case Arrival.Moving unused -> new Ground.Chosen(lineage.ownership().ruling());
            case Arrival.Newcomer unused -> lineage.groundFor(cluster);
        };
        long own = arrival instanceof Arrival.Resumed(long branch) ? branch : NEW_BRANCH;
        return new Opening(lineage, ground.equals(Ground.NONE) ? own : 0, cluster, arrival, reason, ground);
    }
}
