package io.binnacle.archive.journal;

import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.format.Sha256;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A log in an object store. Whoever creates the next number has appended, knowing every fact before. Thread-safe.
 *
 * <p>Only records below a checkpoint are deleted, and the newest checkpoint never is. So a writer who creates a number
 * and then finds no checkpoint at or above it knows that the number was never used before.
 */
public final class Journal {

    /** Chooses what to append. It is asked again whenever another record came first, or its own may have. */
    @FunctionalInterface
    public interface Decision {
        /** The facts of the next record; empty if there is nothing left to do, and null to give up. */
        @Nullable
        List<Fact> decide(Ledger ledger) throws IOException;
    }

    /** The facts in force, their {@link Ledger#generation}, their end, and the damage met while reading them. */
    public record State(
            List<Fact> facts, long generation, @Nullable Tip tip, List<String> problems) {
        /** The state without a journal. */
        public static final State EMPTY = new State(List.of(), 0, null, List.of());
    }

    /** The usual least number of records between checkpoints. */
    public static final int CHECKPOINT_RECORDS = 256;

    /** A large ledger is written less often, so that checkpoints cost at most this many facts per record. */
    private static final int FACTS_PER_RECORD_MAX = 64;

    private static final int ATTEMPTS_MAX = 200;

    /** More than a day of records at the usual period. */
    private static final int UNLISTED_MAX = 10_000;

    private final ObjectStore store;
    private final JournalListing.Folder folder;
    private final int checkpointRecords;
    private final Set<String> problems = new TreeSet<>();
    private Ledger ledger = new Ledger(0);
    private Tail.Head head = Tail.Head.NONE;
    private @Nullable StoredObject headEntry;
    private long checkpointed;

    /** Reads nothing yet. Takes the least number of records between checkpoints. */
    public Journal(ObjectStore store, long branch, int checkpointRecords) {
        this.store = store;
        this.folder = new JournalListing.Folder(
                store, (branch == 0 ? "binnacle/" : ObjectName.folderOf(branch)) + "journal/");
        this.checkpointRecords = checkpointRecords;
    }

    /** Reads the new records and returns all that is in force. */
    public synchronized State state() throws IOException {
        refresh(0);
        return snapshot();
    }

    /**
     * Like {@link #state}, but asks for the next records by name, since a listing may trail them, and checks that a new
     * reader would still find what this one has read.
     */
    public synchronized State audit() throws IOException {
        boolean known = head.number() > 0;
        refresh(0);
        for (int read = 0; read < UNLISTED_MAX && exists(head.number() + 1); read++) refresh(head.number() + 1);
        long lost = known && problems.isEmpty() ? firstUnlisted() : 0;
        // Another process may have trimmed the record while it was being listed.
        if (lost > 0 && !exists(lost) && firstUnlisted() == lost) problems.add(folder.recordName(lost) + " is missing");
        return snapshot();
    }

    private State snapshot() {
        return new State(ledger.facts(), ledger.generation(), ledger.tip(), List.copyOf(problems));
    }

    /** The first record that a new reader needs and the store does not list; 0 if there is none. */
    private long firstUnlisted() throws IOException {
        JournalListing listing = folder.list(0);
        long number =
                listing.checkpoints().isEmpty() ? 1 : listing.checkpoints().getLast() + 1;
        while (listing.records().contains(number)) number++;
        return number <= head.number() ? number : 0;
    }

    private boolean exists(long number) throws IOException {
        try (InputStream in = store.read(folder.recordName(number), 0)) {
            in.transferTo(OutputStream.nullOutputStream());
            return true;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    /** Reads the new records and answers. */
    public synchronized <T extends @Nullable Object> T current(Function<Ledger, T> question) throws IOException {
        refresh(0);
        return question.apply(ledger);
    }

    /** Answers from the records read so far. */
    public synchronized <T> T known(Function<Ledger, T> question) {
        return question.apply(ledger);
    }

    /**
     * Appends a record. After an exception it may or may not be there.
     *
     * @return false if the decision gave up
     */
    public synchronized boolean append(Decision decision) throws IOException {
        long number = 0;
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            refresh(number);
            List<Fact> facts = decision.decide(ledger);
            if (facts == null || facts.isEmpty()) return facts != null;
            checkpointIfDue();
            number = head.number() + 1;
            String name = folder.recordName(number);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            Sha256 hash = new JournalPage(facts, head.hash(), head.facts()).write(name, bytes);
            boolean created = store.create(name, bytes::writeTo) || holds(name, hash);
            JournalListing listing = created ? folder.list(number) : null;
            if (listing != null && listing.checkpoints().isEmpty()) {
                headEntry = listing.entries().get(number);
                ledger.apply(facts);
                head = new Tail.Head(number, hash, List.copyOf(facts));
                return true;
            }
        }
        throw busy();
    }

    /** Whether a taken name was taken by our own request, whose response was lost. */
    private boolean holds(String name, Sha256 hash) throws IOException {
        try {
            return JournalPage.read(store, name).hash().equals(hash);
        } catch (DamagedObject foreign) {
            return false;
        }
    }

    private void checkpointIfDue() throws IOException {
        if (head.number() - checkpointed < Math.max(checkpointRecords, ledger.size() / FACTS_PER_RECORD_MAX)) return;
        checkpoint();
    }

    /** Writes a checkpoint if reading met damage, so that no later reader passes it. */
    public synchronized void leaveDamageBehind() throws IOException {
        if (!problems.isEmpty()) checkpoint();
    }

    private void checkpoint() throws IOException {
        String name = folder.checkpointName(head.number());
        JournalPage page = new JournalPage(ledger.facts(), head.hash(), head.facts());
        if (store.create(name, out -> page.write(name, out))) {
            checkpointed = head.number();
            problems.clear();
        }
    }

    /** A listing is not atomic and records may be trimmed under us, so a problem counts only when seen twice. */
    private void refresh(long taken) throws IOException {
        Tail.Head from = head;
        Set<String> suspected = Set.of();
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Tail tail = new Tail(folder, from, headEntry, taken);
            if (tail.disowned && from.number() > 0) {
                from = Tail.Head.NONE;
            } else if (suspected.containsAll(tail.problems)) {
                accept(tail, tail.checkpoint != null || from.number() < head.number());
                return;
            }
            suspected = tail.problems;
        }
        throw busy();
    }

    private void accept(Tail tail, boolean anew) {
        if (anew) {
            ledger = new Ledger(ledger.generation() + 1);
            problems.clear();
            checkpointed = 0;
        }
        if (tail.checkpoint != null) ledger.apply(tail.checkpoint.facts());
        ledger.apply(tail.facts);
        head = tail.head;
        headEntry = tail.headEntry;
        checkpointed = Math.max(checkpointed, tail.checkpointed);
        problems.addAll(tail.problems);
    }

    /** The error for work that others kept overtaking. */
    public IOException busy() {
        return new IOException("the journal in " + store.location() + " keeps changing; check for other writers");
    }

    /** Reads every record and checkpoint, including the spare ones, and names the damaged. */
    public List<String> check() throws IOException {
        Set<String> found = Collections.synchronizedSet(new TreeSet<>(state().problems()));
        Parallel.Task<String> reading = name -> {
            try {
                JournalPage.read(store, name);
            } catch (DamagedObject damaged) {
                boolean trimmed = damaged.getCause() instanceof NoSuchFileException;
                if (!trimmed) found.add(damaged.getMessage());
            }
        };
        JournalListing listing = folder.list(0);
        Parallel.each(listing.records().stream().map(folder::recordName).toList(), Tail.REQUESTS_MAX, reading);
        for (long number : listing.checkpoints()) reading.run(folder.checkpointName(number));
        return List.copyOf(found);
    }

    /** What may be deleted, each oldest first: the checkpoints and the records before the last checkpoint but one. */
    public List<List<String>> spare() throws IOException {
        long newest;
        synchronized (this) {
            refresh(0);
            newest = checkpointed;
        }
        JournalListing listing = folder.list(0);
        Long spare = listing.checkpoints().lower(newest);
        if (spare == null) return List.of();
        return List.of(
                listing.checkpoints().headSet(spare).stream()
                        .map(folder::checkpointName)
                        .toList(),
                listing.records().headSet(spare, true).stream()
                        .map(folder::recordName)
                        .toList());
    }
}
