package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.format.Keyring;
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
        boolean younger = changed != null && (unchanged == null || changed.createRevision() > unchanged.modRevision());
        return changed != null && younger ? lookUp(timelines, changed, changed.createRevision()) : evidence;
    }

    private Evidence lookUp(LongPredicate timelines, KeyValue sample, long revision) throws IOException {
        Keyring keys = context.archive().keys();
        Evidence evidence = Evidence.UNREADABLE;
        for (Timeline timeline : catalog.timelines().reversed()) {
            if (!timelines.test(timeline.id())) continue;
            for (Item item : timeline.items()) {
                boolean readable = !catalog.missing(item) && (item.keyId().isEmpty() || keys.has(item.keyId()));
                if (item.first() > revision || item.last() < revision || !readable) continue;
                try {
                    if (holds(item, sample, revision)) return Evidence.AGREES;
                    evidence = Evidence.CONTRADICTS;
                    break;
                } catch (DamagedObject | ArchivedObject _) {
                    // A later base holds the change too.
                }
            }
        }
        return evidence;
    }

    /** Leases are not compared, since a restore may have dropped them. A base may have only a later version. */
    private boolean holds(Item item, KeyValue sample, long revision) throws IOException {
        boolean creation = revision != sample.modRevision();
        AtomicBoolean found = new AtomicBoolean();
        Consumer<KeyValue> visitor = pair -> found.compareAndSet(
                false,
                pair.key().equals(sample.key())
                        && (creation
                                ? pair.createRevision() == revision
                                : pair.value().equals(sample.value())));
        if (!creation || !item.name().base()) {
            storedChanges(context, item, revision, visitor);
            return found.get();
        }
        readBase(context, item, base -> {
            try (OrderedPairs pairs = base.pairs(item.last(), sample.key()::equals, context.scratch())) {
                for (KeyValue pair; (pair = pairs.next()) != null; ) visitor.accept(pair);
            }
        });
        return found.get();
    }

    /** Visits the changes that a stored base or delta holds for one revision. A base is downloaded for that. */
    static void storedChanges(Context context, Item item, long revision, Consumer<KeyValue> visitor)
            throws IOException {
        if (item.name().base()) {
            readBase(context, item, base -> base.changes(revision, (_, pair) -> visitor.accept(pair)));
            return;
        }
        try (DeltaReader delta = context.archive().reader().openDelta(item)) {
            for (Change change; (change = delta.next()) != null; ) {
                if (change.revision() == revision) visitor.accept(change.pair());
            }
        }
    }

    private interface Reading {
        void from(Database base) throws IOException;
    }

    private static void readBase(Context context, Item base, Reading reading) throws IOException {
        Path file = Files.createTempFile(context.scratch(), "stored", ".db");
        try {
            context.archive().reader().readBase(base, file, false, _ -> {});
            try (Database database = Database.open(file)) {
                reading.from(database);
            }
        } finally {
            GradualShrink.delete(new SystemDisk(), file);
        }
    }
}
