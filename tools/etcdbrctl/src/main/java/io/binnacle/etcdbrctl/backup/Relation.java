package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.Fact;

/** How the cluster's history relates to the newest timeline in the store. */
sealed interface Relation {
    /** The newest timeline; 0 if there is none. */
    long timeline();

    /** The cluster continues the timeline, and still has everything after this revision. */
    record Continues(long timeline, long revision) implements Relation {}

    /** Deltas cannot continue the timeline, so the backup needs a new base. */
    sealed interface Break extends Relation {
        String reason();

        /** Whether the break is reported as a failure, in the metrics and to the webhook. */
        boolean unexpected();
    }

    /** The cluster has dropped the revisions after the timeline's end. Its snapshot must show that it is the same. */
    record Gap(long timeline, long end, long compactRevision) implements Break {
        @Override
        public String reason() {
            return "the cluster was compacted at revision " + compactRevision + " while the backup ended at " + end
                    + ", so the changes between them are missing";
        }

        @Override
        public boolean unexpected() {
            return true;
        }
    }

    /** A restore was recorded for this cluster id. The snapshot must show that the cluster came from it. */
    record Restored(long timeline, Fact.Restored restore) implements Break {
        @Override
        public String reason() {
            return Fact.Began.RESTORED + " from revision " + restore.revision();
        }

        @Override
        public boolean unexpected() {
            return false;
        }
    }

    /** A stranger that may be the original of the newest timeline's cluster. Its snapshot tells, and is not stored. */
    record Displaced(long timeline, String difference) implements Break {
        @Override
        public String reason() {
            return "to see whether this is the cluster of an earlier timeline";
        }

        @Override
        public boolean unexpected() {
            return false;
        }
    }

    /** The cluster begins a timeline of its own. */
    record Begins(long timeline, String reason, boolean unexpected) implements Break {}
}
