package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.catalog.Opening;
import io.binnacle.etcdbrctl.source.MemberConnection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the cluster's history relates to the store's. */
sealed interface Relation {

    /** It is known where a base of the cluster belongs. */
    sealed interface Proven extends Relation {}

    /** The cluster continues a timeline, and still has everything after this revision. */
    record Continues(long branch, long timeline, long revision) implements Proven {}

    /** Deltas cannot continue a timeline, so the backup needs a new base. */
    sealed interface Break extends Relation {
        String reason();

        /** Whether the break is reported as a failure, in the metrics and to the webhook. */
        boolean unexpected();
    }

    /**
     * Only the cluster's snapshot can tell.
     *
     * @param live the cluster, as it was before the snapshot
     * @param lastBegun the newest timeline at that moment
     * @param gaps the timelines that it may continue, though it has dropped the revisions after their ends
     * @param difference why it does not continue the main timeline
     */
    record Unproven(MemberConnection.Head live, long lastBegun, List<Continues> gaps, String difference, String reason)
            implements Break {
        @Override
        public boolean unexpected() {
            return !gaps.isEmpty();
        }
    }

    /** The cluster begins a timeline of its own. */
    record Begins(Opening opening, boolean unexpected) implements Break, Proven {
        @Override
        public String reason() {
            return opening.reason();
        }
    }

    /** The timeline that the cluster is taken to go on with; null if it needs a new one. */
    default @Nullable Continues presumed() {
        return switch (this) {
            case Continues own -> own;
            case Unproven open -> open.gaps.isEmpty() ? null : open.gaps.getFirst();
            case Begins _ -> null;
        };
    }
}
