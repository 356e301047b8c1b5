package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.toolkit.restore.Replayed;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Decides how far a restore raises the revision, so that no client takes a new revision for one it has seen.
 *
 * <p>Each restore passes all before it. Members of one cluster that are restored by separate runs must still agree, so
 * each leaves a record, and a run may join the last restore while that lacks the record of a member. If that restore's
 * cluster has served, a majority has a record, so those who can still join it are too few to serve its revisions again.
 *
 * @param catalog listed after the replay, so that it has the members that were restored meanwhile
 */
record RevisionBump(Catalog catalog, Replayed past, int members, Consumer<String> warnings) {
    /** The margin for revisions that never reached the archive: a week of 1,500 writes a second. */
    private static final long STEP = 1_000_000_000;

    /** The last restore, if it is of the same state, lacks a member, and its cluster has no backups yet. */
    Optional<Fact.Restored> unfinished() {
        List<Fact.Restored> all = catalog.restores();
        if (all.isEmpty()) return Optional.empty();
        Fact.Restored last = all.getLast();
        boolean same = last.timeline() == past.plan().timeline()
                && last.revision() == past.plan().revision();
        return same && restored(last) < members && last.newRevision() > stored() + STEP
                ? Optional.of(last)
                : Optional.empty();
    }

    /** Whether so many members have been restored that their cluster may have served. */
    boolean hasMajority(Fact.Restored restore) {
        return restored(restore) > members / 2;
    }

    private long restored(Fact.Restored restore) {
        return catalog.restores().stream()
                .filter(one -> one.clusterId() == restore.clusterId())
                .count();
    }

    /** The number of revisions to add, given the revision of the data that the restore replaces, or 0. */
    long amount(RestoreSettings.Bump bump, long replaced) {
        return switch (bump) {
            case RestoreSettings.Bump.By(long revisions) -> checked(revisions);
            case RestoreSettings.Bump.PastAll() -> {
                long highest = Math.max(Math.max(stored(), replaced), lastStart(_ -> true));
                // A round number, so that members agree even if the archive grows between their restores.
                yield (highest / STEP + 2) * STEP - past.revision();
            }
        };
    }

    private long checked(long revisions) {
        long joined = unfinished().map(Fact.Restored::clusterId).orElse(0L);
        long seen = Math.max(stored(), lastStart(one -> one.clusterId() != joined));
        if (revisions != 0 && past.revision() + revisions <= seen) {
            warnings.accept("--bump-revision does not pass revision " + seen + ", which clients may have seen");
        }
        return revisions;
    }

    private long lastStart(Predicate<Fact.Restored> counted) {
        return catalog.restores().stream()
                .filter(counted)
                .mapToLong(Fact.Restored::newRevision)
                .reduce(0, Math::max);
    }

    private long stored() {
        return catalog.timelines().stream().mapToLong(Timeline::last).reduce(past.revision(), Math::max);
    }
}
