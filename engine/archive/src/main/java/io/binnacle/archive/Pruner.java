package io.binnacle.archive;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Retention;
import io.binnacle.archive.catalog.Selection;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Parallel;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Deletes what retention no longer needs. The decision goes into the journal first, which orders it against pins. */
public final class Pruner {

    /**
     * The outcome of one pass.
     *
     * @param deleted the bases and deltas that left the archive
     * @param bytes their stored size
     * @param locked how many objects, of this pass or earlier ones, wait for the store's retention policy
     * @param chunks the number of upload chunks deleted
     * @param kept the remaining bases, each with the reason
     */
    public record Result(List<ObjectName> deleted, long bytes, int locked, int chunks, Map<Item, String> kept) {}

    /** Deletion resumes at the start of a batch after a failure or a refusal. */
    private static final int BATCH_NAMES = 256;

    private static final int REQUESTS_MAX = 8;

    private final Archive archive;
    private final Retention retention;

    /** Takes the archive and its rules. */
    public Pruner(Archive archive, Retention retention) {
        this.archive = archive;
        this.retention = retention;
    }

    /** What {@link #prune} would do now. Writes nothing. */
    public Result preview() throws IOException {
        Selection selection = new Selection(archive.catalog(), retention, archive.now());
        return result(selection, 0, selection.chunks().size());
    }

    /** Runs one pass, and finishes those that were interrupted. */
    public Result prune() throws IOException {
        // Trimming needs no new record, so it can make room for one in a full store.
        archive.journal().trim();
        Selection selection = decide();
        int locked = deletePruned();
        int chunks = 0;
        for (String chunk : selection.chunks()) {
            if (archive.store().delete(chunk)) chunks++;
        }
        return result(selection, locked, chunks);
    }

    private Selection decide() throws IOException {
        for (int attempt = 0; attempt < Archive.ATTEMPTS_MAX; attempt++) {
            Instant now = archive.now();
            Catalog catalog = archive.catalog();
            Selection selection = new Selection(catalog, retention, now);
            List<Fact> facts = new ArrayList<>();
            List<ObjectName> names = selection.expired().stream()
                    .map(Item::name)
                    .sorted(Comparator.comparingLong(ObjectName::seconds))
                    .toList();
            for (int from = 0; from < names.size(); from += BATCH_NAMES) {
                facts.add(Fact.Pruned.of(names.subList(from, Math.min(names.size(), from + BATCH_NAMES))));
            }
            for (Fact.Pinned pin : catalog.facts(Fact.Pinned.class)) {
                if (!pin.expires().isAfter(now)) facts.add(pin.released());
            }
            if (facts.isEmpty() || archive.journal().append(ledger -> catalog.holdsFor(ledger) ? facts : null)) {
                return selection;
            }
        }
        throw archive.journal().busy();
    }

    /** Locks end in the order of age, so one refusal postpones the rest of a batch. */
    private int deletePruned() throws IOException {
        AtomicInteger locked = new AtomicInteger();
        List<Fact> done = Collections.synchronizedList(new ArrayList<>());
        Parallel.each(archive.journal().known(Ledger::pruned), REQUESTS_MAX, batch -> {
            List<ObjectName> names = batch.names();
            int gone = 0;
            while (gone < names.size() && archive.store().delete(names.get(gone).path())) gone++;
            locked.addAndGet(names.size() - gone);
            if (gone > 0) done.add(new Fact.Pruned(batch.id(), List.copyOf(names.subList(gone, names.size()))));
        });
        if (!done.isEmpty()) archive.journal().append(_ -> done);
        return locked.get();
    }

    private static Result result(Selection selection, int locked, int chunks) {
        List<Item> expired = selection.expired();
        return new Result(
                expired.stream().map(Item::name).toList(),
                expired.stream().mapToLong(Item::storedBytes).sum(),
                locked,
                chunks,
                selection.kept());
    }
}
