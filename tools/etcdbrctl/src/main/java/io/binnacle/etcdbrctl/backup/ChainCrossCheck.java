package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Verdict;
import io.binnacle.objects.ArchivedObject;
import io.binnacle.restore.Database;
import io.binnacle.restore.MalformedDatabase;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.RestoreProgress;
import io.binnacle.toolkit.store.Scratch;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Compares a snapshot that no second member confirms with the previous base plus its deltas. It compares keys, not
 * hashes: that also works after a compaction, and a damaged key that is written anew ends the difference.
 */
record ChainCrossCheck(Context context, Relation.Continues timeline) {

    /** Records a difference, so that {@code status} fails, and throws. A chain that cannot be read has no say. */
    void require(Database snapshot, String url) throws IOException {
        Archive archive = context.archive().at(timeline.branch()).alone();
        Plan plan = chain(archive, snapshot.facts().revision());
        if (plan == null) return;
        OptionalLong written;
        try (Scratch scratch = Scratch.in(context.scratch());
                Closeable _ = scratch::emptyGradually;
                Replayed stored = new PlanReplayer(
                                archive,
                                scratch.path(),
                                PlanReplayer.Mode.LOOK,
                                RestoreProgress.logged(context::progress),
                                _ -> {})
                        .exactly(plan)) {
            written = difference(stored, snapshot, scratch.path());
        } catch (DamagedObject | ArchivedObject | MalformedDatabase unreadable) {
            snapshot.checkRecords(); // it may be the one that is malformed
            return;
        }
        if (written.isEmpty()) return;
        Verdict dispute = new Verdict.Disputed("in a key that revision " + written.getAsLong() + " wrote");
        archive.judged(plan, dispute);
        throw new HashCrossCheck.Outvoted(
                "the snapshot of " + url + " is not stored: " + dispute.failure() + "; " + Verdict.Disputed.REMEDY);
    }

    /** The objects that lead as far as the store goes towards a revision; null if there are none to compare with. */
    private @Nullable Plan chain(Archive archive, long revision) throws IOException {
        Catalog catalog = archive.catalog();
        Timeline stored = catalog.timeline(timeline.timeline());
        if (stored == null || archive.health(catalog).has(ArchiveHealth.Kind.UNREADABLE)) return null;
        Plan plan;
        try {
            plan = archive.plan(catalog, new Target.Revision(Math.min(revision, stored.last())), stored.id(), Set.of());
        } catch (Unrestorable broken) {
            return null;
        }
        Keyring keys = archive.keys();
        boolean opens = plan.items().stream().allMatch(item -> !item.name().encrypted() || keys.has(item.keyId()));
        // A base that another program has built from deltas need not hold the member's own records.
        return opens && plan.base().sha256() != null && !plan.rewinds() ? plan : null;
    }

    /** The revision that wrote the first key which differs. After a gap, only the keys that it left alone can tell. */
    private static OptionalLong difference(Replayed stored, Database snapshot, Path scratch) throws IOException {
        long revision = Math.max(stored.revision(), snapshot.facts().compactRevision());
        boolean gap = revision > stored.revision();
        try (OrderedPairs olds = stored.database().pairs(stored.revision(), _ -> true, scratch);
                OrderedPairs news = snapshot.pairs(revision, _ -> true, scratch)) {
            KeyValue old = olds.next();
            for (KeyValue pair; (pair = news.next()) != null; ) {
                if (pair.modRevision() > stored.revision() && gap) continue;
                while (gap && old != null && old.key().compareTo(pair.key()) < 0) old = olds.next();
                if (!pair.equals(old)) {
                    boolean lost = old != null && old.key().compareTo(pair.key()) <= 0;
                    return OptionalLong.of((old != null && lost ? old : pair).modRevision());
                }
                old = olds.next();
            }
            return old == null || gap ? OptionalLong.empty() : OptionalLong.of(old.modRevision());
        }
    }
}
