package io.binnacle.archive.catalog;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.objects.StoredObject;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An archive's journal, compared with a listing of its objects. Immutable. */
public final class Catalog {
    private static final int MISSING_NAMED_MAX = 20;

    private final Journal.State journal;
    private final long generation;
    private final List<Timeline> timelines;
    private final List<Item> unrecorded;
    private final Set<ObjectName> missing = new LinkedHashSet<>();
    private final Map<ObjectName, Fact.Verified> verdicts = new HashMap<>();
    private final List<String> leftChunks = new ArrayList<>();
    private final List<String> problems;

    /** Takes the journal as it was before and after the listing, so that work in progress is not taken for damage. */
    public Catalog(Journal.State before, List<StoredObject> listing, Journal.State after) {
        journal = after;
        generation = before.generation();
        problems = new ArrayList<>(after.problems());
        Map<ObjectName, StoredObject> listed = new LinkedHashMap<>();
        for (StoredObject object : listing) {
            ObjectName name = ObjectName.parse(object.name());
            if (name != null) {
                listed.put(name, object);
            } else if (ObjectName.ownerOfChunk(object.name()) != null) {
                leftChunks.add(object.name());
            }
        }
        leftChunks.removeIf(chunk -> listed.containsKey(ObjectName.ownerOfChunk(chunk)));
        findMissing(before, listed);
        for (Journal.State state : List.of(before, after)) {
            for (Fact fact : state.facts()) {
                if (fact instanceof Item item) listed.remove(item.name());
                if (fact instanceof Fact.Pruned pruned) pruned.names().forEach(listed::remove);
            }
        }
        List<Item> found = new ArrayList<>();
        listed.forEach((name, object) -> found.add(Item.listed(name, object.bytes())));
        Map<Long, Fact.Began> origins = new HashMap<>();
        for (Fact.Began began : facts(Fact.Began.class)) origins.put(began.timeline(), began);
        List<Timeline> recorded = group(origins, List.of());
        unrecorded =
                Adoption.place(recorded, origins.keySet(), !after.problems().isEmpty(), found);
        timelines = unrecorded.isEmpty() ? recorded : group(origins, unrecorded);
        for (Fact.Verified verdict : facts(Fact.Verified.class)) verdicts.put(verdict.base(), verdict);
    }

    private void findMissing(Journal.State before, Map<ObjectName, StoredObject> listed) {
        Set<ObjectName> unlisted = new HashSet<>();
        for (Fact fact : before.facts()) {
            if (fact instanceof Item item && !listed.containsKey(item.name())) unlisted.add(item.name());
        }
        for (Item item : facts(Item.class)) {
            StoredObject object = listed.get(item.name());
            // Swift lists an object made of segments as empty.
            boolean resized = object != null
                    && object.bytes() != 0
                    && item.sha256() != null
                    && object.bytes() != item.storedBytes();
            if (!resized && !unlisted.contains(item.name())) continue;
            missing.add(item.name());
            if (missing.size() > MISSING_NAMED_MAX) continue;
            problems.add(item.path()
                    + (object == null
                            ? " is missing"
                            : " is damaged: it has " + object.bytes() + " bytes instead of " + item.storedBytes()));
        }
        if (missing.size() > MISSING_NAMED_MAX) {
            problems.add((missing.size() - MISSING_NAMED_MAX) + " more objects are missing or damaged");
        }
    }

    private List<Timeline> group(Map<Long, Fact.Began> origins, List<Item> adopted) {
        Map<Long, List<Item>> items = Stream.concat(facts(Item.class).stream(), adopted.stream())
                .filter(item -> item.timeline() != 0)
                .sorted(Item.BY_REVISION)
                .collect(Collectors.groupingBy(Item::timeline, TreeMap::new, Collectors.toList()));
        Map<Long, List<Fact.Seen>> seen = facts(Fact.Seen.class).stream()
                .sorted(Comparator.comparingLong(Fact.Seen::revision))
                .collect(Collectors.groupingBy(Fact.Seen::timeline));
        List<Timeline> grouped = new ArrayList<>();
        items.forEach((id, own) -> grouped.add(new Timeline(
                id,
                origins.getOrDefault(
                        id,
                        new Fact.Began(
                                id,
                                0,
                                0,
                                0,
                                "found in the store",
                                own.getFirst().time())),
                own.stream().filter(item -> item.name().base()).toList(),
                own.stream().filter(item -> !item.name().base()).toList(),
                List.copyOf(seen.getOrDefault(id, List.of())))));
        return List.copyOf(grouped);
    }

    /** The journal's facts of one kind, oldest first. */
    public <T extends Fact> List<T> facts(Class<T> kind) {
        return journal.facts().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Whether a decision made on this catalog still holds for the journal that it came from. */
    public boolean holdsFor(Ledger ledger) {
        return ledger.generation() == generation;
    }

    /** The timelines that have objects, oldest first. */
    public List<Timeline> timelines() {
        return timelines;
    }

    /** The newest timeline. */
    public @Nullable Timeline current() {
        return timelines.isEmpty() ? null : timelines.getLast();
    }

    /** All bases and deltas, by timeline and revision, beginning with those of no timeline. */
    public List<Item> items() {
        return Stream.concat(strays().stream(), timelines.stream().flatMap(one -> one.items().stream()))
                .toList();
    }

    /** The object with this path or file name. */
    public @Nullable Item find(String name) {
        return items().stream()
                .filter(item -> item.path().equals(name) || item.name().file().equals(name))
                .findFirst()
                .orElse(null);
    }

    /** The objects without a record. */
    public List<Item> unrecorded() {
        return Collections.unmodifiableList(unrecorded);
    }

    List<Item> strays() {
        return unrecorded.stream().filter(item -> item.timeline() == 0).toList();
    }

    /** The upload chunks whose object does not exist. Other chunks may be their object's data. */
    List<String> leftChunks() {
        return leftChunks;
    }

    /** Whether the store lacks a recorded object, or has one of another size. */
    public boolean missing(Item item) {
        return missing.contains(item.name());
    }

    /** The last verification that started from a base. */
    public Fact.@Nullable Verified verdict(Item base) {
        return verdicts.get(base.name());
    }

    /** The last verification of all. */
    public Fact.@Nullable Verified lastVerdict() {
        return verdicts.isEmpty() ? null : facts(Fact.Verified.class).getLast();
    }

    /** All restores, oldest first. */
    public List<Fact.Restored> restores() {
        return facts(Fact.Restored.class);
    }

    /** Names the records and objects that are missing or visibly damaged. */
    public List<String> problems() {
        return Collections.unmodifiableList(problems);
    }

    /** The size of the bases and deltas. */
    public long storedBytes() {
        return items().stream()
                .filter(item -> !missing(item))
                .mapToLong(Item::storedBytes)
                .sum();
    }
}
