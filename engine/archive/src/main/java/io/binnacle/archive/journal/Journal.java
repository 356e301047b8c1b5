package io.binnacle.archive.journal;

import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.Sha256;
import io.binnacle.objects.ObjectStore;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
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

    /** The facts in force, their {@link Ledger#generation}, and the damage met while reading them. */
    public record State(List<Fact> facts, long generation, List<String> problems) {
        /** The state without a journal. */
        public static final State EMPTY = new State(List.of(), 0, List.of());
    }

    /** The usual least number of records between checkpoints. */
    public static final int CHECKPOINT_RECORDS = 256;

    /** A large ledger is written less often, so that checkpoints cost at most this many facts per record. */
    private static final int FACTS_PER_RECORD_MAX = 64;

    private static final int ATTEMPTS_MAX = 200;

    private final ObjectStore store;
    private final int checkpointRecords;
    private final Set<String> problems = new TreeSet<>();
    private Ledger ledger = new Ledger(0);
    private Tail.Head head = Tail.Head.NONE;
    private long checkpointed;

    /** Reads nothing yet. Takes the least number of records between checkpoints. */
    public Journal(ObjectStore store, int checkpointRecords) {
        this.store = store;
        this.checkpointRecords = checkpointRecords;
    }

    /** Reads the new records and returns all that is in force. */
    public synchronized State state() throws IOException {
        refresh(0);
        return new State(ledger.facts(), ledger.generation(), List.copyOf(problems));
    }

    /** Reads the new records and returns the end of the newest timeline, if there is one. */
    public synchronized @Nullable Tip tip() throws IOException {
        refresh(0);
        return ledger.tip();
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
            String name = Shelf.recordName(number);
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            Sha256 hash = new Page(facts, head.hash(), head.facts()).write(name, bytes);
            boolean created = store.create(name, bytes::writeTo) || holds(name, hash);
            if (created && Shelf.list(store, number).checkpoints().isEmpty()) {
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
            return Page.read(store, name).hash().equals(hash);
        } catch (DamagedObject foreign) {
            return false;
        }
    }

    private void checkpointIfDue() throws IOException {
        if (head.number() - checkpointed < Math.max(checkpointRecords, ledger.size() / FACTS_PER_RECORD_MAX)) return;
        String name = Shelf.checkpointName(head.number());
        Page page = new Page(ledger.facts(), head.hash(), head.facts());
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
            Tail tail = new Tail(store, from, taken);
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
        }
        if (tail.checkpoint != null) ledger.apply(tail.checkpoint.facts());
        ledger.apply(tail.facts);
        head = tail.head;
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
                Page.read(store, name);
            } catch (DamagedObject damaged) {
                boolean trimmed = damaged.getCause() instanceof NoSuchFileException;
                if (!trimmed) found.add(damaged.getMessage());
            }
        };
        Shelf shelf = Shelf.list(store, 0);
        Parallel.each(shelf.records().stream().map(Shelf::recordName).toList(), Tail.REQUESTS_MAX, reading);
        for (long number : shelf.checkpoints()) reading.run(Shelf.checkpointName(number));
        return List.copyOf(found);
    }

    /** Deletes what precedes the last checkpoint but one, as far as the store's retention policy allows. */
    public void trim() throws IOException {
        long newest;
        synchronized (this) {
            refresh(0);
            newest = checkpointed;
        }
        Shelf shelf = Shelf.list(store, 0);
        Long spare = shelf.checkpoints().lower(newest);
        if (spare == null) return;
        for (long number : shelf.checkpoints().headSet(spare)) {
            if (!store.delete(Shelf.checkpointName(number))) break;
        }
        for (long number : shelf.records().headSet(spare, true)) {
            if (!store.delete(Shelf.recordName(number))) break;
        }
    }
}
