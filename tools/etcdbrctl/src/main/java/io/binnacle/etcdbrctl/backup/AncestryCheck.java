package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Item;
import io.binnacle.io.GradualShrink;
import io.binnacle.io.SystemDisk;
import io.binnacle.objects.ArchivedObject;
import io.binnacle.restore.Database;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongPredicate;

/**
 * Checks that a snapshot descends from the stored history, when the cluster has compacted the revisions that a watch
 * could compare. The store must have the newest change that has survived since the backup ended, and the creation of
 * the youngest key that has changed since.
 */
record AncestryCheck(Context context, Catalog catalog, Database snapshot) {

    /** From the weakest to the strongest. */
    enum Evidence {
        CONTRADICTS,
        UNREADABLE,
        /** No key is as old as the end of the backup, as in a cluster that holds only locks. */
        NO_OLD_KEY,
        /** An emptied cluster agrees too, if its clients began with the same writes. */
        AGREES,
        LAST_CHANGE;

        boolean reaches(Evidence needed) {
            return compareTo(needed) >= 0;
        }
    }

    /** The best evidence that one of the timelines is the snapshot's past up to a revision. */
    Evidence weigh(long revision, LongPredicate timelines) throws IOException {
        KeyValue unchanged = null;
        KeyValue changed = null;
        try (OrderedPairs pairs = snapshot.pairs(snapshot.facts().revision(), _ -> true, context.scratch())) {
            for (KeyValue pair; (pair = pairs.next()) != null; ) {
                if (pair.modRevision() <= revision) {
                    if (unchanged == null || pair.modRevision() > unchanged.modRevision()) unchanged = pair;
                } else if (pair.createRevision() <= revision) {
                    if (changed == null || pair.createRevision() > changed.createRevision()) changed = pair;
                }
            }
        }
        Evidence evidence = revision == 1 ? Evidence.LAST_CHANGE : Evidence.NO_OLD_KEY; // the first has no change
        if (unchanged != null) {
            evidence = lookUp(timelines, unchanged, unchanged.modRevision());
            if (evidence != Evidence.AGREES) return evidence;
            if (unchanged.modRevision() == revision) return Evidence.LAST_CHANGE;
        }
        if (changed == null || (unchanged != null && changed.createRevision() <= unchanged.modRevision()))
            return evidence;
        return lookUp(timelines, changed, changed.createRevision());
    }

    /** Leases are not compared, since a restore may have dropped them. A base may have only a later version. */
    private Evidence lookUp(LongPredicate timelines, KeyValue sample, long revision) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        Consumer<KeyValue> search = pair -> {
            boolean same = revision == sample.modRevision()
                    ? pair.modRevision() == revision && pair.value().equals(sample.value())
                    : pair.createRevision() == revision;
            if (same && pair.key().equals(sample.key())) found.set(true);
        };
        long contradicting = 0;
        for (Item item : catalog.items()) {
            if (item.timeline() == contradicting || !timelines.test(item.timeline()) || catalog.missing(item)) continue;
            if (item.first() > revision
                    || item.last() < revision
                    || context.archive().lacksKeyOf(item)) continue;
            try {
                storedChanges(context, item, revision, search);
                if (found.get()) return Evidence.AGREES;
                contradicting = item.timeline();
            } catch (DamagedObject | ArchivedObject _) {
                found.set(false); // a later base holds the change too
            }
        }
        return contradicting == 0 ? Evidence.UNREADABLE : Evidence.CONTRADICTS;
    }

    /** Visits the changes that a stored object holds from a revision on. A base is downloaded for that. */
    static void storedChanges(Context context, Item item, long from, Consumer<KeyValue> visitor) throws IOException {
        if (!item.name().base()) {
            try (DeltaReader delta = context.archive().reader().openDelta(item)) {
                for (Change change; (change = delta.next()) != null; ) {
                    if (change.revision() >= from) visitor.accept(change.pair());
                }
            }
            return;
        }
        Path file = Files.createTempFile(context.scratch(), "stored", ".db");
        try {
            context.archive().reader().readBase(item, file, false, _ -> {});
            try (Database base = Database.open(file)) {
                base.changes(from, item.last(), (_, pair) -> visitor.accept(pair));
            }
        } finally {
            GradualShrink.delete(new SystemDisk(), file);
        }
    }
}
