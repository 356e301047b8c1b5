package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where a cluster begins a timeline. Only a fact lets it into the trunk; any other cluster gets a branch.
 *
 * @param place where its writer finds it
 */
public record Placement(Lineage lineage, long cluster, String place) {

    /** For the first cluster of the trunk, or one that a branch already has but that needs a new beginning. */
    public Opening within(Branch branch, String reason) {
        return opening(branch, 0, 0, reason, branch.profile().fork(), null);
    }

    /** The move to the trunk of a cluster that continues a branch; null unless that branch was accepted. */
    public @Nullable Opening move(Branch branch) {
        if (!lineage.isAccepted(branch)) return null;
        Tip tip = Check.present(branch.tip());
        return opening(lineage.trunk(), tip.timeline(), tip.end(), Fact.Began.MOVED, null, consent());
    }

    /** For a cluster that the store knows nothing of; null unless a consent awaits it, or has lapsed. */
    public @Nullable Opening stranger(String reason) {
        Consent consent = consent();
        if (consent == null || consent.awaited() == null || consent.cluster() != cluster) return null;
        return opening(
                lineage.awaits(cluster) ? lineage.trunk() : null,
                0,
                0,
                reason,
                null,
                lineage.awaits(cluster) ? consent : null);
    }

    public Opening restored(long parent, long parentRevision, String reason) {
        if (lineage.awaits(cluster)) return opening(lineage.trunk(), parent, parentRevision, reason, null, consent());
        return opening(replaced(parent), parent, parentRevision, reason, lineage.mainPosition(), null);
    }

    /** The branch whose cluster is known to have been replaced by this restore of its own past. */
    private @Nullable Branch replaced(long parent) {
        Branch trunk = lineage.trunk();
        // Another writer of this cluster is beginning a branch, and both must choose the same.
        if (trunk.profile().isReservedFor(cluster) && trunk.profile().lastReserved() > lineage.lastBegun()) return null;
        Branch source = lineage.holderOf(parent);
        if (source == null) return null;
        if (source.equals(trunk) || lineage.hasMoved(source)) return isHere(trunk) || hasLeft(trunk) ? trunk : null;
        return isHere(source) ? source : null;
    }

    private boolean isHere(Branch branch) {
        return branch.profile().place().equals(place);
    }

    private static boolean hasLeft(Branch trunk) {
        Timeline head = trunk.head();
        return head != null
                && (head.isFinal()
                        || Position.endOf(head).equals(trunk.profile().finalPosition()));
    }

    /** For the cluster of a timeline that another has followed. In that one's place, no consent settles it. */
    public Opening returned(long timeline, long revision) {
        String reason = "the cluster of timeline " + timeline + " is back";
        if (lineage.awaits(cluster)) return opening(lineage.trunk(), timeline, revision, reason, null, consent());
        return opening(
                null, timeline, revision, reason, isHere(lineage.main()) ? null : new Position(timeline, 0), null);
    }

    /** For a cluster whose branch is gone. */
    public Opening anew(String reason) {
        return opening(null, 0, 0, reason, null, null);
    }

    private @Nullable Consent consent() {
        return lineage.trunk().profile().consent();
    }

    private Opening opening(
            @Nullable Branch branch,
            long parent,
            long parentRevision,
            String reason,
            @Nullable Position fork,
            @Nullable Consent consent) {
        Tip tip = branch == null ? null : branch.tip();
        return new Opening(
                branch == null ? Opening.NEW_BRANCH : branch.number(),
                tip == null ? 0 : tip.timeline(),
                lineage.lastNumber(),
                lineage.lastBegun(),
                cluster,
                parent,
                parentRevision,
                reason,
                fork,
                consent);
    }
}
