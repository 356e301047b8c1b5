package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.catalog.Catalog;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a snapshot descends from the stored history, when the cluster has compacted the revisions that a watch
 * could compare. It samples a key that has not changed since the backup ended: the store must have the same change at
 * the same revision.
 */
record AncestryCheck(Context context, Catalog catalog, Database snapshot) {
    /** Finding a sample takes a pass over the whole snapshot. */
    private static final int SAMPLES_MAX = 8;

    /**
     * Whether none of the timelines has the snapshot's newest surviving change up to a revision. If no readable object
     * covers that change, an earlier one is tried. False if no change can be compared.
     */
    boolean contradicts(long revision, LongPredicate timelines) throws IOException {
        Keyring keys = context.archive().keys();
        List<List<Item>> histories = catalog.timelines().reversed().stream()
                .filter(timeline -> timelines.test(timeline.id()))
                .map(timeline -> timeline.items().stream()
                        .filter(item -> !catalog.missing(item) && (item.keyId().isEmpty() || keys.has(item.keyId())))
                        .toList())
                .toList();
        long limit = revision;
        for (int asked = 0; asked < SAMPLES_MAX; asked++) {
            KeyValue sample = sample(limit);
            if (sample == null) break;
            boolean compared = false;
            for (List<Item> history : histories) {
                Optional<Boolean> held = lookUp(history, sample);
                if (held.orElse(false)) return false;
                compared |= held.isPresent();
            }
            if (compared) return true;
            limit = histories.stream()
                    .flatMap(List::stream)
                    .mapToLong(Item::last)
                    .filter(last -> last < sample.modRevision())
                    .reduce(0, Math::max);
        }
        return false;
    }

    /** Whether a timeline's objects have the change; empty if none that is readable would hold it. */
    private Optional<Boolean> lookUp(List<Item> history, KeyValue sample) throws IOException {
        for (Item item : history) {
            if (item.first() > sample.modRevision() || item.last() < sample.modRevision()) continue;
            try {
                return Optional.of(holds(item, sample));
            } catch (DamagedObject _) {
                // A later base holds the change too.
            }
        }
        return Optional.empty();
    }

    private @Nullable KeyValue sample(long revision) throws IOException {
        KeyValue newest = null;
        try (OrderedPairs pairs = snapshot.pairs(snapshot.facts().revision(), _ -> true, context.scratch())) {
            for (KeyValue pair; (pair = pairs.next()) != null; ) {
                if (pair.modRevision() > revision) continue;
                if (newest == null || pair.modRevision() > newest.modRevision()) newest = pair;
            }
        }
        return newest;
    }

    private boolean holds(Item item, KeyValue sample) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        storedChanges(context, item, sample.modRevision(), pair -> found.compareAndSet(false, same(pair, sample)));
        return found.get();
    }

    /** Compares two changes without their leases, which a restore may have dropped. */
    private static boolean same(KeyValue one, KeyValue other) {
        return one.modRevision() == other.modRevision()
                && one.key().equals(other.key())
                && one.value().equals(other.value());
    }

    /** Visits the changes that a stored base or delta holds for one revision. A base is downloaded for that. */
    static void storedChanges(Context context, Item item, long revision, Consumer<KeyValue> visitor)
            throws IOException {
        if (!item.name().base()) {
            try (DeltaReader delta = context.archive().reader().openDelta(item)) {
                for (Change change; (change = delta.next()) != null; ) {
                    if (change.revision() == revision) visitor.accept(change.pair());
                }
            }
            return;
        }
        Path file = Files.createTempFile(context.scratch(), "stored", ".db");
        try {
            context.archive().reader().readBase(item, file, false, _ -> {});
            try (Database database = Database.open(file)) {
                database.changes(revision, (_, pair) -> visitor.accept(pair));
            }
        } finally {
            GradualShrink.delete(new SystemDisk(), file);
        }
    }
}
