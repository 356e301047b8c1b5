package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Journal;
import io.binnacle.archive.journal.Ledger;
import io.binnacle.archive.journal.Tip;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One journal, compared with a listing of its objects. The trunk is branch 0. Immutable. */
public final class Branch {
    private final long number;
    private final long generation;
    private final BranchSettings settings;
    private final List<Timeline> timelines;
    final Journal.State journal;
    final Listing listing;
    final List<Item> unrecorded;
    /** The beginnings of all its timelines, also of those that are pruned. */
    final List<Fact.Began> origins;

    /**
     * Takes the journal as it was before and after the listing, so that work in progress is not taken for damage.
     *
     * @param earlier the branches with lower numbers, whose timelines' numbers must not be given again
     */
    public Branch(
            long number,
            List<Branch> earlier,
            Journal.State before,
            Queue<StoredObject> objects,
            Journal.State after,
            Catalog.Probe probe)
            throws IOException {
        this.number = number;
        journal = after;
        generation = before.generation();
        List<Fact.Configured> all = facts(Fact.Configured.class);
        settings = BranchSettings.of(all.isEmpty() ? Fact.Configured.NONE : all.getLast(), after.tip());
        listing = new Listing(before, objects, after, probe);
        Map<Long, Fact.Began> origins = new HashMap<>();
        for (Fact.Began began : facts(Fact.Began.class)) origins.put(began.timeline(), began);
        List<Timeline> recorded = group(origins, List.of());
        boolean damaged = !after.problems().isEmpty();
        // A branch records its settings first, so this one's first base is still on its way or was given up.
        boolean beginning = number != 0 && !after.facts().isEmpty() && after.tip() == null && !damaged;
        unrecorded = beginning
                ? listing.unrecorded
                : Adoption.place(recorded, origins.keySet(), lastUsed(earlier), damaged, listing.unrecorded);
        timelines = unrecorded.isEmpty() ? recorded : group(origins, unrecorded);
        this.origins = Stream.concat(
                        facts(Fact.Began.class).stream(), timelines.stream().map(Timeline::origin))
                .distinct()
                .toList();
    }

    private long lastUsed(List<Branch> earlier) {
        boolean ownIsFree = journal.tip() == null
                && earlier.stream().flatMap(each -> each.timelines.stream()).noneMatch(one -> one.id() == number);
        if (number != 0 && ownIsFree) return number - 1;
        return earlier.stream().mapToLong(Branch::lastNumber).reduce(settings.get(Setting.RESERVED), Math::max);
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

    public long number() {
        return number;
    }

    /** The journal's facts of one kind, oldest first. */
    public <T extends Fact> List<T> facts(Class<T> kind) {
        return journal.facts().stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    /** Whether a decision made on this listing still holds for the journal that it came from. */
    public boolean holdsFor(Ledger ledger) {
        return ledger.generation() == generation;
    }

    public BranchSettings settings() {
        return settings;
    }

    /** The end of the newest recorded timeline. */
    public @Nullable Tip tip() {
        return journal.tip();
    }

    /** The timelines that have objects, oldest first. */
    public List<Timeline> timelines() {
        return timelines;
    }

    /** The newest timeline. */
    public @Nullable Timeline head() {
        return timelines.isEmpty() ? null : timelines.getLast();
    }

    /** The newest timelines of those branches that have one. */
    public static Stream<Timeline> heads(Stream<Branch> branches) {
        return branches.flatMap(each -> Stream.ofNullable(each.head()));
    }

    public boolean hasHead(long timeline) {
        return !timelines.isEmpty() && timelines.getLast().id() == timeline;
    }

    /** The objects without a record, in the timelines that they were placed in. */
    public List<Item> unrecorded() {
        return Collections.unmodifiableList(unrecorded);
    }

    /** The cluster of the newest recorded timeline; 0 if unknown. */
    public long clusterId() {
        return journal.tip() == null ? 0 : journal.tip().clusterId();
    }

    /** The newest timeline in its journal; 0 if there is none. */
    public long lastRecorded() {
        return journal.tip() == null ? 0 : journal.tip().timeline();
    }

    /** The highest number that it has given to a timeline. */
    long lastNumber() {
        return Math.max(
                Math.max(lastRecorded(), settings.get(Setting.RESERVED)),
                timelines.isEmpty() ? 0 : timelines.getLast().id());
    }
}
