package io.binnacle.etcdbrctl.backup;

/** How the cluster's history relates to the newest timeline in the store. */
sealed interface Standing {
    /** The newest timeline; 0 if there is none. */
    long timeline();

    /** The cluster continues the timeline, and still has everything after this revision. */
    record Continues(long timeline, long revision) implements Standing {}

    /** The cluster has dropped revisions that the timeline lacks, so only a base can extend it. */
    record Gap(long timeline, String reason) implements Standing {}

    /** The cluster's history needs a timeline of its own. */
    record Diverged(long timeline, String reason, boolean unexpected) implements Standing {}
}
