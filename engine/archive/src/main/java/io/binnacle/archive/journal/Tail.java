package io.binnacle.archive.journal;

import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.Sha256;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** One reading of what the journal holds beyond a known record: perhaps a checkpoint, then records. */
final class Tail {
    static final int REQUESTS_MAX = 16;

    private final JournalListing.Folder folder;
    final Set<String> problems = Collections.synchronizedSet(new TreeSet<>());

    /** The checkpoint to start over from. */
    @Nullable
    JournalPage checkpoint;

    /** The number of the newest checkpoint that is not known to be damaged, or 0. */
    long checkpointed;

    final List<Fact> facts = new ArrayList<>();

    /** The last record. */
    Head head;

    /** How the last record is listed, if it is. */
    @Nullable
    StoredObject headEntry;

    /** Whether the known record is no longer the store's, or the next record vouches for another one. */
    boolean disowned;

    /** A record's number, and its hash and facts if it was readable. */
    record Head(long number, @Nullable Sha256 hash, List<Fact> facts) {
        static final Head NONE = new Head(0, null, List.of());
    }

    /** Reads all after {@code known}, including record {@code taken}, which a listing may not show yet. */
    Tail(JournalListing.Folder folder, Head known, @Nullable StoredObject knownEntry, long taken) throws IOException {
        this.folder = folder;
        head = known;
        JournalListing listing = folder.list(known.number());
        boolean vouched = known.hash() == null
                || !listing.checkpoints().isEmpty()
                || (knownEntry != null && knownEntry.equals(listing.entries().get(known.number())));
        if (!vouched && replaced(known)) {
            disowned = true;
            return;
        }
        listing.records().add(taken);
        listing.records().addAll(listing.checkpoints());
        readCheckpoint(listing);
        Map<Long, JournalPage.Hashed> records = new ConcurrentHashMap<>();
        Set<Long> numbers = listing.records().tailSet(head.number(), false);
        Parallel.each(numbers, REQUESTS_MAX, number -> {
            try {
                records.put(number, JournalPage.read(folder.store(), folder.recordName(number)));
            } catch (DamagedObject damaged) {
                problems.add(damaged.getMessage());
            }
        });
        disowned = disowns(records.get(head.number() + 1), head.hash());
        for (long number : numbers) {
            if (number > head.number() + 1) {
                String more = number > head.number() + 2 ? ", as are all up to " + (number - 1) : "";
                problems.add(folder.recordName(head.number() + 1) + " is missing" + more);
                take(number - 1, records);
            }
            take(number, records);
        }
        headEntry = listing.entries().get(head.number());
    }

    /** The store may have been emptied, and another journal begun in it. Mere damage leaves what was read true. */
    private boolean replaced(Head known) throws IOException {
        try {
            return !JournalPage.read(folder.store(), folder.recordName(known.number()))
                    .hash()
                    .equals(known.hash());
        } catch (DamagedObject damaged) {
            return damaged.getCause() instanceof NoSuchFileException;
        }
    }

    /** Records below a checkpoint may have been deleted and their numbers used again, so the checkpoint comes first. */
    private void readCheckpoint(JournalListing listing) throws IOException {
        for (long number : listing.checkpoints().descendingSet()) {
            try {
                if (number > head.number()) {
                    checkpoint = JournalPage.read(folder.store(), folder.checkpointName(number))
                            .page();
                    head = new Head(number, checkpoint.link(), checkpoint.echo());
                }
                checkpointed = number;
                return;
            } catch (DamagedObject damaged) {
                problems.add(damaged.getMessage());
            }
        }
    }

    private void take(long number, Map<Long, JournalPage.Hashed> records) {
        JournalPage.Hashed own = records.get(number);
        JournalPage.Hashed next = records.get(number + 1);
        head = own == null
                ? new Head(number, null, List.of())
                : new Head(number, own.hash(), own.page().facts());
        if (next != null && disowns(next, head.hash())) {
            if (own != null) problems.add(folder.recordName(number) + " is not the record that the next one follows");
            head = new Head(number, next.page().link(), next.page().echo());
        }
        facts.addAll(head.facts());
    }

    private static boolean disowns(JournalPage.@Nullable Hashed next, @Nullable Sha256 hash) {
        return next != null
                && next.page().link() != null
                && !Objects.equals(next.page().link(), hash);
    }
}
