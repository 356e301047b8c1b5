package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.toolkit.restore.Replayed;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** Decides how far a restore raises the revision, so that no client takes a new revision for one it has seen. */
final class RevisionBump {
    /** The margin for revisions that never reached the archive: a week of 1,500 writes a second. */
    private static final long STEP = 1_000_000_000;
    /**
     * For this long after one member's restore, a restore of the same revision is taken for another member's, unless
     * this member has already served that cluster.
     */
    private static final Duration SAME_CLUSTER = Duration.ofHours(1);

    private final Archive archive;
    private final Consumer<String> warnings;

    RevisionBump(Archive archive, Consumer<String> warnings) {
        this.archive = archive;
        this.warnings = warnings;
    }

    /**
     * The number of revisions to add.
     *
     * @param replaced the revision of the data that the restore replaces, or 0
     * @param oneOfSeveral whether other members of the cluster are restored by other runs
     */
    long amount(RestoreSettings.Bump bump, Replayed past, long replaced, boolean oneOfSeveral, Instant now)
            throws IOException {
        return switch (bump) {
            case RestoreSettings.Bump.By(long revisions) -> checked(past, revisions);
            case RestoreSettings.Bump.PastAll() -> start(past, replaced, oneOfSeveral, now) - past.revision();
        };
    }

    private long checked(Replayed past, long revisions) throws IOException {
        long stored = revisions == 0 ? 0 : highestStored(archive.catalog());
        if (past.revision() + revisions <= stored) {
            warnings.accept("--bump-revision does not pass revision " + stored + ", which clients may have seen");
        }
        return revisions;
    }

    private long start(Replayed past, long replaced, boolean oneOfSeveral, Instant now) throws IOException {
        Catalog catalog = archive.catalog();
        long highest = Math.max(past.revision(), highestStored(catalog));
        List<Fact.Restored> restores = catalog.restores();
        if (oneOfSeveral && !restores.isEmpty()) {
            Fact.Restored last = restores.getLast();
            boolean same = last.timeline() == past.plan().timeline()
                    && last.revision() == past.plan().revision();
            if (same
                    && replaced <= last.newRevision()
                    && last.newRevision() > highest + STEP
                    && now.isBefore(last.time().plus(SAME_CLUSTER))) {
                warnings.accept("starting at revision " + last.newRevision() + " like the member restored at "
                        + last.time() + "; if this is to be another cluster, give a larger --bump-revision");
                return last.newRevision();
            }
        }
        highest = Math.max(highest, replaced);
        for (Fact.Restored restore : restores) highest = Math.max(highest, restore.newRevision());
        // A round number, so that members agree even if the archive grows between their restores.
        return (highest / STEP + 2) * STEP;
    }

    private static long highestStored(Catalog catalog) {
        return catalog.timelines().stream().mapToLong(Timeline::last).max().orElse(0);
    }
}
