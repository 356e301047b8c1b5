package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.TimelineStart;
import java.util.List;

/** How the cluster's history relates to the store's. */
sealed interface Relation {

    /** It is known where a base of the cluster belongs. */
    sealed interface Proven extends Relation {}

    /** Deltas cannot continue a timeline, so the backup needs a new base. */
    sealed interface Break extends Relation {
        BackupEvent.BaseNeeded need();
    }

    /** The cluster continues a timeline, and still has everything after this revision. */
    record Continues(long branch, long timeline, long revision) implements Proven {}

    /** The cluster begins a timeline of its own. */
    record Begins(TimelineStart start, BackupEvent.BaseNeeded need) implements Break, Proven {
        Begins alarming() {
            return new Begins(start, new BackupEvent.BaseNeeded(start.reason(), true));
        }
    }

    /**
     * Only the cluster's snapshot can tell.
     *
     * @param gaps the timelines that it may continue, though it has dropped the revisions after their ends
     * @param difference why it does not continue the main timeline
     */
    record Unproven(ContinuityCheck check, List<Continues> gaps, String difference, BackupEvent.BaseNeeded need)
            implements Break {}

    /** Whether the cluster is taken to need a new timeline. */
    default boolean isNew() {
        return this instanceof Begins || (this instanceof Unproven open && open.gaps.isEmpty());
    }
}
