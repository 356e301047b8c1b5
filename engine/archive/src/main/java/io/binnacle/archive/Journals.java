package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Lineage;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Journal;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/** The journals of one store: the trunk's, and one for each branch. Thread-safe. */
final class Journals {
    private final ObjectStore store;
    private final int checkpointRecords;
    private final boolean ignored;
    private final Map<Long, Journal> open = new ConcurrentHashMap<>();

    /** With {@code ignored}, objects are read by their names alone and nothing can be written. */
    Journals(ObjectStore store, int checkpointRecords, boolean ignored) {
        this.store = store;
        this.checkpointRecords = checkpointRecords;
        this.ignored = ignored;
    }

    boolean areIgnored() {
        return ignored;
    }

    Journal of(long branch) throws IOException {
        if (ignored) throw new IOException("cannot write to " + store.location() + " while its journal is ignored");
        return open.computeIfAbsent(branch, number -> new Journal(store, number, checkpointRecords));
    }

    /** Reads the new records and lists all objects. The result has the branch {@code wanted}, even if it is empty. */
    Lineage readAll(long wanted) throws IOException {
        List<Branch> branches = new ArrayList<>(List.of(read(0, List.of())));
        SortedSet<Long> numbers = new TreeSet<>(List.of(0L, wanted));
        for (StoredObject object : store.list(ObjectName.BRANCHES, "")) numbers.add(ObjectName.branchOf(object.name()));
        open.keySet().retainAll(numbers);
        for (long number : numbers.tailSet(1L)) branches.add(read(number, branches));
        return new Lineage(branches);
    }

    private Branch read(long number, List<Branch> earlier) throws IOException {
        Journal.State before = ignored ? Journal.State.EMPTY : of(number).audit();
        Queue<StoredObject> listing = new ArrayDeque<>(number == 0 ? store.list("v1/", "") : List.of());
        listing.addAll(store.list(ObjectName.folderOf(number), ""));
        Journal.State after = ignored ? before : of(number).state();
        return new Branch(number, earlier, before, listing, after, item -> Upload.exists(store, item));
    }
}
