package io.binnacle.archive.catalog;

import org.jspecify.annotations.Nullable;

/**
 * Where and why a cluster begins a timeline.
 *
 * @param branch whose journal gets it, or {@link #NEW_BRANCH}
 * @param after the newest timeline of that journal; 0 for none
 * @param lastNumber the highest number that was given out when this was decided
 * @param lastBegun the highest one whose timeline had begun
 * @param parent the timeline that the cluster comes from; 0 for none
 * @param parentRevision the last revision that it shares with that one; 0 if unknown
 * @param fork for a timeline in a branch; see {@link Profile#fork}
 * @param consent the operator's word that this rests on, which must still stand when the timeline begins
 */
public record Opening(
        long branch,
        long after,
        long lastNumber,
        long lastBegun,
        long clusterId,
        long parent,
        long parentRevision,
        String reason,
        @Nullable Position fork,
        @Nullable Consent consent) {

    public static final long NEW_BRANCH = -1;
}
