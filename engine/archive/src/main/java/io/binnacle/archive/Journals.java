package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Journal;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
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

    /**
     * Reads the new records and lists all objects. The result has the branch {@code wanted}, even if it is empty.
     *
     * <p>A journal is read before its objects are listed, or an object that is stored in between would seem lost. So a
     * branch that this listing is the first to show needs a second one.
     */
    TimelineTree readAll(long wanted) throws IOException {
        List<Branch> branches = new ArrayList<>(List.of(read(0, List.of())));
        Map<Long, Journal.State> known = new HashMap<>();
        for (long number : open.keySet()) {
            if (number != 0) known.put(number, of(number).audit());
        }
        SortedMap<Long, Queue<StoredObject>> listed = new TreeMap<>();
        for (StoredObject object : store.list(ObjectName.BRANCHES, "")) {
            listed.computeIfAbsent(ObjectName.branchOf(object.name()), unused -> new ArrayDeque<>())
                    .add(object);
        }
        listed.putIfAbsent(wanted, new ArrayDeque<>());
        listed.remove(0L);
        open.keySet().removeIf(number -> number != 0 && !listed.containsKey(number));
        for (Map.Entry<Long, Queue<StoredObject>> each : listed.entrySet()) {
            long number = each.getKey();
            Journal.State before = ignored ? Journal.State.EMPTY : known.get(number);
            if (before == null) each.getValue().clear();
            branches.add(before == null ? read(number, branches) : compare(number, branches, before, each.getValue()));
        }
        return new TimelineTree(List.copyOf(branches));
    }

    private Branch read(long number, List<Branch> earlier) throws IOException {
        Journal.State before = ignored ? Journal.State.EMPTY : of(number).audit();
        Queue<StoredObject> listing = new ArrayDeque<>(number == 0 ? store.list("v1/", "") : List.of());
        listing.addAll(store.list(ObjectName.folderOf(number), ""));
        return compare(number, earlier, before, listing);
    }

    private Branch compare(long number, List<Branch> earlier, Journal.State before, Queue<StoredObject> listing)
            throws IOException {
        Journal.State after = ignored ? before : of(number).state();
        return new Branch(number, earlier, before, listing, after, item -> Upload.exists(store, item));
    }
}
