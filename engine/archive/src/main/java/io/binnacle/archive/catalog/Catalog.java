package io.binnacle.archive.catalog;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an archive holds in all its branches, seen from one of them. Immutable. */
public final class Catalog {

    /** Asks the store for an object that its listing lacks. */
    @FunctionalInterface
    public interface Probe {
        boolean exists(Item item) throws IOException;
    }

    private static final int MISSING_NAMED_MAX = 20;

    private final TimelineTree tree;
    private final Branch own;
    private final boolean named;
    private final Map<ObjectName, Fact.Verified> verdicts = new HashMap<>();

    /** Seen from the branch that the caller means, or without one from the main branch. */
    public Catalog(TimelineTree tree, @Nullable Branch meant) {
        this.tree = tree;
        own = meant == null ? tree.main() : meant;
        named = meant != null;
        for (Fact.Verified verdict : facts(Fact.Verified.class)) verdicts.put(verdict.base(), verdict);
    }

    public TimelineTree tree() {
        return tree;
    }

    /** The branch that it is seen from. */
    public Branch own() {
        return own;
    }

    /** The same, seen from the branch that has a timeline, or had it. */
    public Catalog seenFrom(long timeline) {
        return line().stream().anyMatch(one -> one.id() == timeline)
                ? this
                : new Catalog(tree, tree.holderOf(timeline));
    }

    /** The facts of one kind in all journals. Those of each are in order, oldest first. */
    public <T extends Fact> List<T> facts(Class<T> kind) {
        return tree.branches().stream()
                .flatMap(each -> each.facts(kind).stream())
                .toList();
    }

    public BranchSettings settings() {
        return own.settings();
    }

    /** Why {@link #current} may not be the timeline that the caller wants; null if it is. */
    public @Nullable Ambiguity ambiguity() {
        Ambiguity between = named ? null : Ambiguity.ofBranches(tree);
        return between != null ? between : Ambiguity.ofStranger(own);
    }

    /** How far the clock that named the last object was ahead of the store's; zero if they roughly agree. */
    public Duration clockLead() {
        return own.listing.clockLead;
    }

    /** When the base that was recorded last arrived, by the store's clock. */
    Instant lastBaseArrival() {
        return own.listing.lastBaseArrival;
    }

    /** The timelines that have objects, in the order of their numbers. */
    public List<Timeline> timelines() {
        return timelinesOf(tree.branches());
    }

    /** The own branch, and those that it has taken over. */
    public List<Branch> lineBranches() {
        return tree.branches().stream()
                .filter(each -> each.equals(own) || (own.equals(tree.trunk()) && tree.hasMoved(each)))
                .toList();
    }

    /** Their timelines, each of which has followed the one before. */
    public List<Timeline> line() {
        return timelinesOf(lineBranches());
    }

    private static List<Timeline> timelinesOf(List<Branch> branches) {
        return branches.stream()
                .flatMap(each -> each.timelines().stream())
                .sorted(Comparator.comparingLong(Timeline::id))
                .toList();
    }

    /** The newest timeline of the own branch. */
    public @Nullable Timeline current() {
        return own.head();
    }

    public @Nullable Timeline timeline(long id) {
        return Stream.concat(own.timelines().stream(), timelines().stream())
                .filter(one -> one.id() == id)
                .findFirst()
                .orElse(null);
    }

    /** A timeline's last revision. Of a pruned one, the last that another is known to share, or 0. */
    public long endOf(long id) {
        Timeline stored = timeline(id);
        if (stored != null) return stored.last();
        return tree.origins().stream()
                .filter(child -> child.parent() == id)
                .mapToLong(Fact.Began::parentRevision)
                .reduce(0, Math::max);
    }

    /** The timeline that led to the current one at a time. Call only if there is a current one. */
    public Timeline timelineAt(Instant time) {
        List<Timeline> line = line();
        for (Timeline timeline : line.reversed()) {
            if (!timeline.origin().time().isAfter(time)) return timeline;
        }
        Timeline first = line.getFirst();
        Timeline parent = timeline(first.origin().parent());
        return parent != null && parent.id() < first.id() ? parent : first;
    }

    /** All bases and deltas, by timeline and revision, beginning with those of no timeline. */
    public List<Item> items() {
        Stream<Item> strays = unrecorded().stream().filter(item -> item.timeline() == 0);
        return Stream.concat(strays, timelines().stream().flatMap(one -> one.items().stream()))
                .toList();
    }

    /** The number of objects listed, including chunks and those that are pruned but still locked. */
    public int size() {
        return tree.branches().stream().mapToInt(each -> each.listing.size).sum();
    }

    /** The object with this path or file name. */
    public @Nullable Item find(String name) {
        return items().stream()
                .filter(item -> item.path().equals(name) || item.name().file().equals(name))
                .findFirst()
                .orElse(null);
    }

    public List<Item> unrecorded() {
        return tree.branches().stream()
                .flatMap(each -> each.unrecorded.stream())
                .toList();
    }

    List<Item> strays() {
        return lineBranches().stream()
                .flatMap(each -> each.unrecorded.stream())
                .filter(item -> item.timeline() == 0)
                .toList();
    }

    /** The upload chunks whose object does not exist. Other chunks may be their object's data. */
    List<String> leftChunks() {
        return own.listing.leftChunks;
    }

    /** Whether the store lacks a recorded object, or has one of another size. */
    public boolean missing(Item item) {
        for (Branch each : tree.branches()) {
            if (each.listing.flawed.containsKey(item)) return true;
        }
        return false;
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
        List<Fact.Verified> all = own.facts(Fact.Verified.class);
        return all.isEmpty() ? null : all.getLast();
    }

    /** All restores, oldest first. */
    public List<Fact.Restored> restores() {
        return facts(Fact.Restored.class);
    }

    /** Names the own branch's records and objects that are missing or visibly damaged. */
    public List<String> problems() {
        return Stream.concat(acuteProblems().stream(), pastProblems().stream()).toList();
    }

    /** The problems that no newer, verified base makes up for. */
    public List<String> acuteProblems() {
        return Stream.concat(
                        own.journal.problems().stream(), describe(superseded().negate()).stream())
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
        List<Item> items = own.listing.flawed.keySet().stream().filter(wanted).toList();
        Stream<String> rest = items.size() > MISSING_NAMED_MAX
                ? Stream.of((items.size() - MISSING_NAMED_MAX) + " more objects are missing or damaged")
                : Stream.empty();
        return Stream.concat(items.stream().limit(MISSING_NAMED_MAX).map(own.listing::describe), rest)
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
