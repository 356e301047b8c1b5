package io.binnacle.archive;

import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.objects.ObjectStore;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stores an object, and then makes it count with a record.
 *
 * @param opening the facts that come first in that record
 */
record Commit(Archive archive, Condition condition, List<Fact> opening) {
    private static final int NAMES_MAX = 600;

    @FunctionalInterface
    interface Condition {
        /** The settings that go with the object; null if it no longer fits the journal. */
        @Nullable
        BranchSettings settings(Ledger ledger, BranchSettings recorded);
    }

    Commit(Archive archive, Predicate<Ledger> fits) {
        this(archive, (ledger, recorded) -> fits.test(ledger) ? recorded : null, List.of());
    }

    /** Returns null if another writer got ahead. */
    @Nullable
    Item put(Item draft, ObjectStore.Content content, List<Fact> observed) throws IOException {
        Journal journal = archive.journal();
        Keyring keys = archive.keys();
        // A writer has read the journal for its last delta, so a delta needs no further request.
        archive.requireKeys(draft.name().base() ? archive.branchSettings() : journal.known(BranchSettings::of), keys);
        long generation = journal.known(Ledger::generation);
        Item item;
        try {
            item = upload(draft, content, keys);
        } catch (Upload.NotKept lost) {
            // Another process may have pruned it already.
            if (journal.current(ledger -> ledger.generation() != generation || ledger.knows(lost.name))) return null;
            discard(lost.name);
            throw lost;
        }
        boolean committed = journal.append(ledger -> {
            if (item.equals(ledger.item(item.name()))) return List.of();
            BranchSettings settings = condition.settings(ledger, archive.branchSettings(ledger));
            if (settings == null || ledger.knows(item.name())) return null;
            // While it had no record, the object may have been pruned, deleted and forgotten.
            if (ledger.generation() != generation && !Upload.exists(archive.store(), item)) return null;
            if (settings.keyId() != null && !item.name().encrypted()) return null; // encryption began meanwhile
            if (item.name().encrypted()) settings = settings.withKey(item.keyId());
            return Stream.of(opening, settings.facts(), List.<Fact>of(item), observed)
                    .flatMap(List::stream)
                    .toList();
        });
        if (committed) return item;
        discard(item.name());
        return null;
    }

    /** The journal decides, since others may be adopting or reading the object. */
    private void discard(ObjectName name) throws IOException {
        Fact discarded = Fact.Pruned.of(List.of(name));
        if (archive.journal().append(ledger -> ledger.needs(name) ? null : List.of(discarded))) {
            archive.store().delete(name.path());
        }
    }

    private Item upload(Item draft, ObjectStore.Content content, Keyring keys) throws IOException {
        ObjectName wanted = keys.isEmpty() ? draft.name() : draft.name().withEncryption();
        for (int attempt = 0; attempt < NAMES_MAX; attempt++) {
            ObjectName name = wanted.later(attempt);
            if (archive.journal().known(ledger -> ledger.knows(name))) continue;
            Item item = new Upload(archive.store(), keys).put(draft, name, content);
            if (item != null) return item;
        }
        throw new IOException(
                "cannot store " + wanted + " in " + archive.location() + ": the name and those after it are taken");
    }
}
