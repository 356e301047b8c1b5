package io.binnacle.archive.catalog;

import io.binnacle.base.Check;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The settings that say whose a store is. Only the trunk's count.
 *
 * @param consent a cluster that a person accepted before it had a timeline, and the next timeline's number then
 * @param heir a cluster whose member restored itself, and the main timeline then
 * @param reserved the last number that was given to a branch, and its cluster
 * @param refused the clusters that were ever refused, newest first
 * @param asking those of them that nothing has answered since
 */
public record Ownership(
        Ruling ruling, Claim consent, Claim heir, Claim reserved, List<Long> refused, List<Long> asking) {

    /** All settings share one text of 2,000 characters. */
    private static final int LISTED_MAX = 16;

    /**
     * A person's last choice.
     *
     * @param branch that of the chosen timeline, until the trunk has taken over; then 0
     * @param lastKnown it passes over the other timelines up to this one
     */
    public record Ruling(long timeline, long branch, long lastKnown) {
        static final Ruling NONE = new Ruling(0, 0, 0);

        boolean passesOver(long other) {
            return other != timeline && other <= lastKnown;
        }
    }

    /** A cluster, and a timeline that its claim refers to. */
    public record Claim(long cluster, long timeline) {
        public static final Claim NONE = new Claim(0, 0);
    }

    public Ownership choosing(Ruling choice) {
        return new Ownership(choice, Claim.NONE, Claim.NONE, reserved, refused, List.of());
    }

    public Ownership awaiting(Claim accepted) {
        return new Ownership(ruling, accepted, Claim.NONE, reserved, refused, asking);
    }

    public Ownership withHeir(Claim restored) {
        return new Ownership(ruling, consent, restored, reserved, refused, asking);
    }

    public Ownership reserving(Claim number) {
        return new Ownership(ruling, consent, heir, number, refused, asking);
    }

    /** Repeating a refusal changes nothing, so that a writer's retries do not fill the journal. */
    public Ownership refusing(long cluster) {
        return new Ownership(ruling, consent, heir, reserved, with(refused, cluster), with(asking, cluster));
    }

    /** After a cluster with this id has proved its descent. Another with the same id must still prove its own. */
    public Ownership answering(long cluster) {
        return new Ownership(ruling, consent, heir, reserved, refused, without(asking, cluster));
    }

    /** With a new timeline of the trunk; null if its ground no longer holds. */
    public @Nullable Ownership beginning(long timeline, Opening.Ground ground) {
        Check.that(timeline > reserved.timeline(), "a number of a branch is given to the trunk");
        Ruling inTrunk = new Ruling(ruling.timeline(), 0, ruling.lastKnown());
        Ownership succeeded = new Ownership(inTrunk, consent, Claim.NONE, reserved, refused, List.of());
        return switch (ground) {
            case Opening.Ground.None() -> this;
            case Opening.Ground.Chosen(Ruling choice) -> choice.equals(ruling) ? succeeded : null;
            case Opening.Ground.Heir(Claim claim) -> claim.equals(heir) ? succeeded : null;
            case Opening.Ground.Accepted(Claim claim) -> claim.equals(consent) ? spending(timeline) : null;
        };
    }

    private Ownership spending(long timeline) {
        Ruling choice = new Ruling(timeline, 0, consent.timeline() - 1);
        return new Ownership(choice, Claim.NONE, Claim.NONE, reserved, without(refused, consent.cluster()), List.of());
    }

    /** For a copy of the store with the same numbers. */
    Ownership mirroring(Ownership source) {
        Ruling choice = source.ruling.equals(Ruling.NONE) ? ruling : source.ruling;
        return new Ownership(choice, source.consent, source.heir, reserved, source.refused, asking);
    }

    private static List<Long> with(List<Long> clusters, long cluster) {
        if (clusters.contains(cluster)) return clusters;
        return Stream.concat(Stream.of(cluster), clusters.stream())
                .limit(LISTED_MAX)
                .toList();
    }

    private static List<Long> without(List<Long> clusters, long cluster) {
        return clusters.stream().filter(other -> other != cluster).toList();
    }
}
