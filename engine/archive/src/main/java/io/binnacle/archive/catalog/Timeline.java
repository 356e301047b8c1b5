package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One history of revisions. A restore or a fresh cluster begins another.
 *
 * @param id higher for a newer timeline
 * @param origin how it began
 * @param bases in revision order
 * @param deltas in the order of their last revisions
 * @param seen in revision order, then in journal order
 */
public record Timeline(long id, Fact.Began origin, List<Item> bases, List<Item> deltas, List<Fact.Seen> seen) {

    /** Revisions that can all be restored, from a base to the end of the object {@code to}. */
    public record Span(Item from, Item to) {
        @Override
        public String toString() {
            return from.last() == to.last() ? Long.toString(to.last()) : from.last() + "-" + to.last();
        }
    }

    /** Revisions before a base that only its own history holds, and that have no times. */
    public record Rewind(long first, long last, Item base) {
        @Override
        public String toString() {
            return first == last ? Long.toString(last) : first + "-" + last;
        }
    }

    /** The bases and deltas in revision order. */
    public List<Item> items() {
        return Stream.concat(deltas.stream(), bases.stream())
                .sorted(Item.BY_REVISION)
                .toList();
    }

    /** The last revision that was stored. */
    public long last() {
        return Math.max(
                bases.isEmpty() ? 0 : bases.getLast().last(),
                deltas.isEmpty() ? 0 : deltas.getLast().last());
    }

    /** When a writer last vouched for the last revision, by its clock at that time. */
    public Instant lastSign() {
        if (!seen.isEmpty() && seen.getLast().revision() >= last()) {
            return seen.getLast().time();
        }
        return items().getLast().time();
    }

    /** The latest time in it. */
    public Instant time() {
        return Stream.concat(items().stream().map(Item::time), seen.stream().map(Fact.Seen::time))
                .max(Comparator.naturalOrder())
                .orElse(origin.time());
    }

    /** What a person needs to recognise it. */
    public String describe() {
        String host = items().getLast().writer().replaceFirst("/\\d+$", "");
        return "timeline " + id + " ("
                + (origin.clusterId() == 0 ? "" : "cluster " + Long.toHexString(origin.clusterId()) + ", ")
                + "revision " + last() + ", backed up " + (host.isEmpty() ? "" : "on " + host + " ") + "until "
                + lastSign().truncatedTo(ChronoUnit.SECONDS) + ")";
    }

    public List<Item> deltasAfter(long revision) {
        return deltas.stream().filter(delta -> delta.last() > revision).toList();
    }

    /** What can be restored from the usable objects, in order. */
    public List<Span> spans(Predicate<Item> usable) {
        List<Item> byStart = Stream.concat(bases.stream(), deltas.stream())
                .filter(usable)
                .sorted(Comparator.comparingLong(Timeline::start))
                .toList();
        List<Span> spans = new ArrayList<>();
        Item furthest = null;
        for (Item item : byStart) {
            if (furthest == null || item.last() >= furthest.last()) furthest = item;
            if (!spans.isEmpty() && start(item) <= spans.getLast().to.last()) {
                spans.add(new Span(spans.removeLast().from, furthest));
            } else if (item.name().base()) {
                spans.add(new Span(item, furthest));
            }
        }
        return spans;
    }

    /** What the usable bases add to the spans, unless the cluster was compacted further than a writer saw. */
    public List<Rewind> rewinds(Predicate<Item> usable) {
        List<Rewind> rewinds = new ArrayList<>();
        long covered = 0;
        for (Span span : spans(usable)) {
            long first = Math.max(covered + 1, compactedBy(span.from.time()));
            if (first < span.from.last()) rewinds.add(new Rewind(first, span.from.last() - 1, span.from));
            covered = span.to.last();
        }
        return rewinds;
    }

    /** Whether a revision is in its own part of the history, though the objects for it may be damaged. */
    boolean holds(long revision) {
        if (bases.isEmpty() || revision > last()) return false;
        Item first = bases.getFirst();
        return revision >= Math.min(first.last(), compactedBy(first.time()));
    }

    /** The last compaction that a writer had seen by then, or 0. */
    long compactedBy(Instant time) {
        return seen.stream()
                .filter(one -> !one.time().isAfter(time))
                .mapToLong(Fact.Seen::compactRevision)
                .reduce(0, Math::max);
    }

    /** The revision from which an object carries on. */
    static long start(Item item) {
        return item.name().base() ? item.last() : item.first() - 1;
    }
}
