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
import io.binnacle.restore.Database;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares a snapshot with the store where no watch can, because the cluster has compacted the revisions that both had.
 * A key that has not changed since then is a witness: the store must have the same change at the same revision.
 */
record Ancestry(Context context, Database snapshot) {
    @FunctionalInterface
    interface Query<T> {
        T ask(Database base) throws IOException;
    }

    /**
     * Whether the snapshot's last surviving change up to a revision is in none of the timelines. False if there is no
     * such change, or no readable object that would hold it.
     */
    boolean contradicts(long revision, LongPredicate timelines) throws IOException {
        KeyValue witness = witness(revision);
        if (witness == null) return false;
        Catalog catalog = context.archive().catalog();
        Keyring keys = context.archive().keys();
        boolean contradicted = false;
        for (Timeline timeline : catalog.timelines().reversed()) {
            if (!timelines.test(timeline.id())) continue;
            for (Item item : timeline.items()) {
                if (item.first() > witness.modRevision() || item.last() < witness.modRevision()) continue;
                if (catalog.missing(item) || !(item.keyId().isEmpty() || keys.has(item.keyId()))) continue;
                try {
                    if (holds(item, witness)) return false;
                    contradicted = true;
                    break;
                } catch (DamagedObject _) {
                    // A later base holds the change too.
                }
            }
        }
        return contradicted;
    }

    private @Nullable KeyValue witness(long revision) throws IOException {
        KeyValue newest = null;
        try (OrderedPairs pairs = snapshot.pairs(snapshot.facts().revision(), _ -> true, context.scratch())) {
            for (KeyValue pair; (pair = pairs.next()) != null; ) {
                if (pair.modRevision() > revision) continue;
                if (newest == null || pair.modRevision() > newest.modRevision()) newest = pair;
            }
        }
        return newest;
    }

    private boolean holds(Item item, KeyValue witness) throws IOException {
        if (item.name().base()) {
            return read(context, item, base -> {
                AtomicBoolean found = new AtomicBoolean();
                base.changes(witness.modRevision(), (_, pair) -> found.compareAndSet(false, same(pair, witness)));
                return found.get();
            });
        }
        boolean found = false;
        try (DeltaReader delta = context.archive().reader().openDelta(item)) {
            for (Change change; (change = delta.next()) != null; ) found |= same(change.pair(), witness);
        }
        return found;
    }

    /** Leaves out the lease, which a restore may have dropped. */
    private static boolean same(KeyValue one, KeyValue other) {
        return one.modRevision() == other.modRevision()
                && one.key().equals(other.key())
                && one.value().equals(other.value());
    }

    /** Fetches a stored base for one query. */
    static <T> T read(Context context, Item base, Query<T> query) throws IOException {
        Path file = Files.createTempFile(context.scratch(), "stored", ".db");
        try {
            context.archive().reader().readBase(base, file, false, _ -> {});
            try (Database database = Database.open(file)) {
                return query.ask(database);
            }
        } finally {
            GradualShrink.delete(new SystemDisk(), file);
        }
    }
}
