package io.binnacle.archive.catalog;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An archive's journal, compared with a listing of its objects. Immutable. */
public final class Catalog {

    /** Asks the store for an object that its listing lacks. */
    @FunctionalInterface
    public interface Probe {
        boolean exists(Item item) throws IOException;
    }

    private static final int MISSING_NAMED_MAX = 20;

    private final Journal.State journal;
    private final long generation;
    private final Listing listing;
    private final List<Timeline> timelines;
    private final List<Item> unrecorded;
    private final Map<ObjectName, Fact.Verified> verdicts = new HashMap<>();

    /** Takes the journal as it was before and after the listing, so that work in progress is not taken for damage. */
    public Catalog(Journal.State before, Queue<StoredObject> objects, Journal.State after, Probe probe)
            throws IOException {
        journal = after;
        generation = before.generation();
        listing = new Listing(before, objects, after, probe);
        Map<Long, Fact.Began> origins = new HashMap<>();
        for (Fact.Began began : facts(Fact.Began.class)) origins.put(began.timeline(), began);
        List<Timeline> recorded = group(origins, List.of());
        unrecorded =
                Adoption.place(recorded, origins.keySet(), !after.problems().isEmpty(), listing.unrecorded);
        timelines = unrecorded.isEmpty() ? recorded : group(origins, unrecorded);
        for (Fact.Verified verdict : facts(Fact.Verified.class)) verdicts.put(verdict.base(), verdict);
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
                origins.getOrDefault(id, Fact.Began.found(own.getFirst(), 0)),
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

    public Profile profile() {
        List<Fact.Configured> recorded = facts(Fact.Configured.class);
        return Profile.of(recorded.isEmpty() ? Fact.Configured.NONE : recorded.getLast(), journal.tip());
    }

    /** Null unless the newest timeline is a stranger's. */
    public @Nullable Takeover takeover() {
        return Takeover.find(timelines, profile());
    }

    /** How far the clock that named the last object was ahead of the store's; zero if they roughly agree. */
    public Duration clockLead() {
        return listing.clockLead;
    }

    /** When the base that was recorded last arrived, by the store's clock. */
    Instant lastBaseArrival() {
        return listing.lastBaseArrival;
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

    /** The number of objects listed, including chunks and those that are pruned but still locked. */
    public int size() {
        return listing.size;
    }

    /** The object with this path or file name. */
    public @Nullable Item find(String name) {
        return items().stream()
                .filter(item -> item.path().equals(name) || item.name().file().equals(name))
                .findFirst()
                .orElse(null);
    }

    public List<Item> unrecorded() {
        return Collections.unmodifiableList(unrecorded);
    }

    List<Item> strays() {
        return unrecorded.stream().filter(item -> item.timeline() == 0).toList();
    }

    /** The upload chunks whose object does not exist. Other chunks may be their object's data. */
    List<String> leftChunks() {
        return listing.leftChunks;
    }

    /** Whether the store lacks a recorded object, or has one of another size. */
    public boolean missing(Item item) {
        return listing.flawed.containsKey(item);
    }

    /** The last verification that started from a base. */
    public Fact.@Nullable Verified verdict(Item base) {
        return verdicts.get(base.name());
    }

    /** The verdict on the newest of a timeline's bases that has one and is still there. */
    public Fact.@Nullable Verified newestVerdict(Timeline timeline) {
        for (Item base : timeline.bases().reversed()) {
            Fact.Verified verdict = verdict(base);
            if (verdict != null && !missing(base)) return verdict;
        }
        return null;
    }

    /** Whether a base is there and has not failed a verification. */
    boolean sound(Item base) {
        Fact.Verified verdict = verdict(base);
        return !missing(base) && (verdict == null || verdict.passed());
    }

    /** The newest of a timeline's bases that is there and has passed a verification. */
    @Nullable
    Item proven(Timeline timeline) {
        return timeline.bases().reversed().stream()
                .filter(base -> verdict(base) != null && sound(base))
                .findFirst()
                .orElse(null);
    }

    public Fact.@Nullable Verified lastVerdict() {
        return verdicts.isEmpty() ? null : facts(Fact.Verified.class).getLast();
    }

    /** All restores, oldest first. */
    public List<Fact.Restored> restores() {
        return facts(Fact.Restored.class);
    }

    /** Names the records and objects that are missing or visibly damaged. */
    public List<String> problems() {
        return Stream.concat(acuteProblems().stream(), pastProblems().stream()).toList();
    }

    /** The problems that no newer, verified base makes up for. */
    public List<String> acuteProblems() {
        return Stream.concat(journal.problems().stream(), describe(superseded().negate()).stream())
                .toList();
    }

    /** The problems that only concern earlier moments. */
    public List<String> pastProblems() {
        return describe(superseded());
    }

    /** Tells the objects that the newest state does without, thanks to a verified base. */
    public Predicate<Item> superseded() {
        Timeline current = current();
        Item proven = current == null ? null : proven(current);
        if (proven == null) return unused -> false;
        return item -> item.timeline() != proven.timeline()
                || (item.name().base() ? Item.BY_REVISION.compare(item, proven) < 0 : item.last() <= proven.last());
    }

    private List<String> describe(Predicate<Item> wanted) {
        List<Item> items = listing.flawed.keySet().stream().filter(wanted).toList();
        Stream<String> rest = items.size() > MISSING_NAMED_MAX
                ? Stream.of((items.size() - MISSING_NAMED_MAX) + " more objects are missing or damaged")
                : Stream.empty();
        return Stream.concat(items.stream().limit(MISSING_NAMED_MAX).map(listing::describe), rest)
                .toList();
    }

    /** The size of the bases and deltas. */
    public long storedBytes() {
        return items().stream()
                .filter(item -> !missing(item))
                .mapToLong(Item::storedBytes)
                .sum();
    }
}
