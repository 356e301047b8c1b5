package io.binnacle.archive.catalog;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.base.Check;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

/** How the objects in a store differ from their records. It keeps only the differences, since both lists are long. */
final class Listing {
    private static final long ABSENT = -1;

    /** The time in a name can be ten minutes ahead, since a writer adds a second for each name that is taken. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(15);

    private static final Comparator<ObjectName> ORDER = Comparator.comparingLong(ObjectName::last)
            .thenComparingLong(ObjectName::seconds)
            .thenComparingLong(ObjectName::first)
            .thenComparing(ObjectName::base)
            .thenComparing(ObjectName::suffix)
            .thenComparing(ObjectName::folder);

    /** The objects that are absent, empty or not of their recorded size, each with that size. */
    final Map<Item, Long> flawed = new TreeMap<>(Comparator.comparing(Item::name, ORDER));

    final List<Item> unrecorded = new ArrayList<>();
    final List<String> leftChunks = new ArrayList<>();
    final int size;
    Duration clockLead = Duration.ZERO;
    Instant lastBaseArrival = Instant.EPOCH;

    /** Empties the queue, so that its entries can be freed on the way. */
    Listing(Journal.State before, Queue<StoredObject> objects, Journal.State after, Catalog.Probe probe)
            throws IOException {
        size = objects.size();
        Item[] recorded = items(after);
        ObjectName[] names = Arrays.stream(recorded).map(Item::name).toArray(ObjectName[]::new);
        Set<ObjectName> leaving = new HashSet<>();
        BitSet unlisted = new BitSet();
        for (Item item : items(before)) {
            int index = Arrays.binarySearch(names, item.name(), ORDER);
            if (index >= 0) {
                unlisted.set(index);
            } else {
                leaving.add(item.name());
            }
        }
        for (Journal.State state : List.of(before, after)) {
            for (Fact fact : state.facts()) {
                if (fact instanceof Fact.Pruned pruned) leaving.addAll(pruned.names());
            }
        }
        Map<ObjectName, List<String>> chunks = chunks(objects);
        ObjectName lastBase = null;
        for (Fact fact : after.facts()) {
            if (fact instanceof Item item && item.name().base()) lastBase = item.name();
        }
        Instant newest = Instant.EPOCH;
        for (StoredObject object; (object = objects.poll()) != null; ) {
            ObjectName name = ObjectName.parse(object.name());
            if (name == null) continue;
            chunks.remove(name);
            if (name.equals(lastBase)) lastBaseArrival = object.created();
            int index = Arrays.binarySearch(names, name, ORDER);
            if (index >= 0) {
                unlisted.clear(index);
                compare(recorded[index], object);
            } else if (!leaving.contains(name)) {
                unrecorded.add(Item.listed(name, Math.max(0, object.bytes())));
                compare(unrecorded.getLast(), object);
            }
            if (object.created().isAfter(newest)) {
                newest = object.created();
                Duration lead = Duration.between(newest, name.created());
                clockLead = lead.compareTo(CLOCK_TOLERANCE) > 0 ? lead : Duration.ZERO;
            }
        }
        // A listing may trail the store, and then lacks the newest objects.
        while (!unlisted.isEmpty() && probe.exists(recorded[unlisted.length() - 1])) {
            unlisted.clear(unlisted.length() - 1);
        }
        unlisted.stream().forEach(index -> flawed.put(recorded[index], ABSENT));
        chunks.values().forEach(leftChunks::addAll);
    }

    private static Item[] items(Journal.State state) {
        return state.facts().stream()
                .filter(Item.class::isInstance)
                .map(Item.class::cast)
                .sorted(Comparator.comparing(Item::name, ORDER))
                .toArray(Item[]::new);
    }

    private static Map<ObjectName, List<String>> chunks(Queue<StoredObject> objects) {
        Map<ObjectName, List<String>> chunks = new HashMap<>();
        for (StoredObject object : objects) {
            ObjectName owner = ObjectName.ownerOfChunk(object.name());
            if (owner != null) {
                chunks.computeIfAbsent(owner, unused -> new ArrayList<>()).add(object.name());
            }
        }
        return chunks;
    }

    /** Notes an object that is empty or has the wrong size. Only a record with a hash has a reliable size. */
    private void compare(Item item, StoredObject object) {
        boolean resized = item.sha256() != null && object.bytes() > 0 && object.bytes() != item.storedBytes();
        if (resized || object.bytes() == 0) flawed.put(item, object.bytes());
    }

    String describe(Item item) {
        long bytes = Check.present(flawed.get(item));
        if (bytes == ABSENT) return item.path() + " is missing";
        String recorded = item.storedBytes() == 0 ? "" : " instead of " + item.storedBytes();
        return item.path() + " is damaged: it has " + bytes + " bytes" + recorded;
    }
}
