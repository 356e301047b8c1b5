package io.binnacle.archive.journal;

import io.binnacle.base.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Where a writer goes on.
 *
 * @param timeline the newest timeline
 * @param clusterId its cluster, or 0 if unknown
 * @param revision the end of the last delta, or without deltas the revision of the newest base
 * @param base the newest base
 * @param delta the last delta
 * @param authRevision the revision of users and roles at the newest base that stated one
 * @param digestRevision the highest revision with a digest; 0 if there is none
 * @param digest blinded if the archive is encrypted
 * @param restores those since the timeline began, oldest first; some may have been drills
 */
public record Tip(
        long timeline,
        long clusterId,
        long revision,
        @Nullable Item base,
        @Nullable Item delta,
        long authRevision,
        long digestRevision,
        Bytes digest,
        List<Fact.Restored> restores) {
    /** The last stored revision. */
    public long end() {
        return Math.max(revision, base == null ? 0 : base.last());
    }

    /** The last of the restores, given oldest first, that can have led to a cluster which is at this revision. */
    public static Fact.@Nullable Restored restoreOf(List<Fact.Restored> restores, long cluster, long atRevision) {
        return restores.reversed().stream()
                .filter(restore -> restore.clusterId() == cluster && restore.newRevision() <= atRevision)
                .findFirst()
                .orElse(null);
    }
}
