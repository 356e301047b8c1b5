package io.binnacle.archive.catalog;

import io.binnacle.archive.journal.Item;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the timelines of objects that have no record: those of etcd-backup-restore, of a writer that crashed, or whose
 * records are lost. Names are the only evidence. A base may always be from another history, so it joins a recorded
 * timeline only to stand in for a lost beginning.
 */
final class Adoption {

    /** A writer that lost a race is done within this time; later objects come from a program without a journal. */
    private static final long RACE_SECONDS = 60;

    private static final Comparator<Item> BY_TIME = Comparator.<Item>comparingLong(
                    item -> item.name().seconds())
            .thenComparingLong(Item::last)
            .thenComparing(item -> item.name().base());

    /** What is known of a recorded timeline. */
    private static final class Era {
        final long id;
        final NavigableSet<Long> ends = new TreeSet<>();
        long fromSeconds = Long.MAX_VALUE;
        long untilSeconds;

        Era(Timeline timeline) {
            id = timeline.id();
            untilSeconds = timeline.time().getEpochSecond();
            for (Item item : timeline.items()) {
                ends.add(item.last());
                fromSeconds = Math.min(fromSeconds, item.name().seconds());
            }
        }
    }

    private final List<Era> eras;
    private final List<Item> placed = new ArrayList<>();
    private final boolean recordsLost;
    private long lastId;

    private Adoption(List<Timeline> recorded, long lastId, boolean recordsLost) {
        this.recordsLost = recordsLost;
        eras = recorded.stream().map(Era::new).toList();
        this.lastId = lastId;
    }

    /**
     * Returns the unrecorded objects in their timelines, which is 0 where in doubt.
     *
     * @param begun the timelines whose first record was read
     * @param lastUsed new timelines get higher numbers
     * @param recordsLost whether the journal is damaged, in which case the objects may well have been committed
     */
    static List<Item> place(
            List<Timeline> recorded, Set<Long> begun, long lastUsed, boolean recordsLost, List<Item> unrecorded) {
        if (unrecorded.isEmpty()) return List.of();
        long lastId = Stream.concat(begun.stream(), recorded.stream().map(Timeline::id))
                .reduce(lastUsed, Math::max);
        Adoption adoption = new Adoption(recorded, lastId, recordsLost);
        List<Item> left = new ArrayList<>(unrecorded);
        left.sort(BY_TIME);
        adoption.replaceLostBeginnings(left, begun);
        adoption.extendRecorded(left);
        adoption.beginTimelines(left);
        adoption.placed.addAll(left);
        return adoption.placed;
    }

    private void replaceLostBeginnings(List<Item> left, Set<Long> begun) {
        long after = -1;
        for (Era era : eras) {
            List<List<Item>> histories =
                    begun.contains(era.id) ? List.of() : split(between(left, after, era.fromSeconds));
            if (!histories.isEmpty()) {
                histories.getLast().forEach(item -> era.ends.add(item.last()));
                move(histories.getLast(), era.id, left);
            }
            after = era.untilSeconds;
        }
    }

    /** A delta joins the timeline of its time if it starts where an object of that ends, and continues nothing else. */
    private void extendRecorded(List<Item> left) {
        Set<Long> otherEnds = new HashSet<>();
        List<Item> rest = new ArrayList<>();
        int index = -1;
        for (Item item : left) {
            while (index + 1 < eras.size()
                    && eras.get(index + 1).fromSeconds <= item.name().seconds()) {
                index++;
            }
            long start = Timeline.start(item);
            if (index >= 0
                    && !item.name().base()
                    && !otherEnds.contains(start)
                    && continuesOnly(eras.get(index), start)) {
                eras.get(index).ends.add(item.last());
                placed.add(item.in(eras.get(index).id));
            } else {
                otherEnds.add(item.last());
                rest.add(item);
            }
        }
        left.clear();
        left.addAll(rest);
    }

    /** The writer of another timeline may have been anywhere in it. After a loss, only a visible end raises doubt. */
    private boolean continuesOnly(Era era, long revision) {
        return era.ends.contains(revision)
                && eras.stream()
                        .filter(other -> other.id != era.id)
                        .noneMatch(
                                other -> recordsLost ? other.ends.contains(revision) : revision <= other.ends.last());
    }

    /** What follows the journal's end supersedes it only if a crashed writer's leftovers cannot explain it. */
    private void beginTimelines(List<Item> left) {
        if (eras.isEmpty()) {
            for (List<Item> history : split(left)) move(history, ++lastId, left);
            return;
        }
        Era last = eras.getLast();
        List<Item> later = between(left, last.untilSeconds - 1, Long.MAX_VALUE);
        for (List<Item> history :
                split(later.stream().dropWhile(item -> !item.name().base()).toList())) {
            Item end = history.getLast();
            boolean muchLater = end.name().seconds() > last.untilSeconds + RACE_SECONDS;
            boolean further = end.last() > last.ends.last();
            boolean chained = hasChain(history);
            if (further ? muchLater || chained || recordsLost : muchLater && chained) move(history, ++lastId, left);
        }
    }

    private static boolean hasChain(List<Item> history) {
        Set<Long> bases = history.stream()
                .filter(item -> item.name().base())
                .map(Item::last)
                .collect(Collectors.toSet());
        return history.stream().anyMatch(item -> bases.contains(item.first() - 1));
    }

    private void move(List<Item> history, long timeline, List<Item> left) {
        for (Item item : history) placed.add(item.in(timeline));
        left.removeAll(new HashSet<>(history));
    }

    private static List<Item> between(List<Item> items, long afterSeconds, long lastSeconds) {
        return items.stream()
                .filter(item ->
                        item.name().seconds() > afterSeconds && item.name().seconds() <= lastSeconds)
                .toList();
    }

    /**
     * Cuts objects in time order wherever revisions start over. A base behind the deltas is not enough, since
     * compacting makes those: the next delta must follow it, or without one it must be behind the last base too.
     */
    private static List<List<Item>> split(List<Item> items) {
        List<List<Item>> histories = new ArrayList<>();
        long reached = 0;
        long lastBase = 0;
        for (int i = 0; i < items.size(); i++) {
            Item item = items.get(i);
            Item next = items.get(Math.min(i + 1, items.size() - 1));
            boolean startsOver = item.name().base()
                    && item.last() < reached
                    && (next.name().base() ? item.last() < lastBase : next.first() == item.last() + 1);
            if (histories.isEmpty() || startsOver) {
                histories.add(new ArrayList<>());
                reached = 0;
            }
            histories.getLast().add(item);
            reached = Math.max(reached, item.last());
            if (item.name().base()) lastBase = item.last();
        }
        return histories;
    }
}
