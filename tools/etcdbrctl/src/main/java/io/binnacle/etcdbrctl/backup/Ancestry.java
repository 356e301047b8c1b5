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
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Compares a snapshot with the store where no watch can, because the cluster has compacted the revisions that both had.
 * A key that has not changed since then is a witness: the store must have the same change at the same revision.
 */
record Ancestry(Context context, Database snapshot) {
    /** Each takes a pass over the snapshot. */
    private static final int WITNESSES_MAX = 8;

    @FunctionalInterface
    interface Query<T> {
        T ask(Database base) throws IOException;
    }

    /**
     * Whether the snapshot's last surviving change up to a revision is in none of the timelines. If no readable object
     * would hold that change, an earlier one is asked. False if none can be compared.
     */
    boolean contradicts(long revision, LongPredicate timelines) throws IOException {
        Catalog catalog = context.archive().catalog();
        Keyring keys = context.archive().keys();
        List<List<Item>> histories = catalog.timelines().reversed().stream()
                .filter(timeline -> timelines.test(timeline.id()))
                .map(timeline -> timeline.items().stream()
                        .filter(item -> !catalog.missing(item) && (item.keyId().isEmpty() || keys.has(item.keyId())))
                        .toList())
                .toList();
        long limit = revision;
        for (int asked = 0; asked < WITNESSES_MAX; asked++) {
            KeyValue witness = witness(limit);
            if (witness == null) break;
            boolean compared = false;
            for (List<Item> history : histories) {
                Optional<Boolean> held = lookUp(history, witness);
                if (held.orElse(false)) return false;
                compared |= held.isPresent();
            }
            if (compared) return true;
            limit = histories.stream()
                    .flatMap(List::stream)
                    .mapToLong(Item::last)
                    .filter(last -> last < witness.modRevision())
                    .reduce(0, Math::max);
        }
        return false;
    }

    /** Whether a timeline's objects have the change; empty if none that is readable would hold it. */
    private Optional<Boolean> lookUp(List<Item> history, KeyValue witness) throws IOException {
        for (Item item : history) {
            if (item.first() > witness.modRevision() || item.last() < witness.modRevision()) continue;
            try {
                return Optional.of(holds(item, witness));
            } catch (DamagedObject _) {
                // A later base holds the change too.
            }
        }
        return Optional.empty();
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
