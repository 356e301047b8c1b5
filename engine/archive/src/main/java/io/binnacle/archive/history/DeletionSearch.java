package io.binnacle.archive.history;

import io.binnacle.archive.catalog.Target;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Finds where the deletion of a key, range or namespace began. For a Kubernetes object that is its <em>mark</em>, the
 * write that set its {@code deletionTimestamp}.
 *
 * <ol>
 *   <li>Read the last hour of the change log.
 *   <li>For one key, take its last deletion. For many, take a namespace's deletion or a burst, or else the last run of
 *       deletions. If several are plausible, return them all.
 *   <li>If the result is inconclusive or may have begun earlier, repeat with a day, a week and the whole log.
 * </ol>
 */
public final class DeletionSearch {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<Duration> WINDOWS = List.of(HOUR, Duration.ofDays(1), Duration.ofDays(7));
    /** A deletion this close to a window's start may have begun before it. Also covers clocks that differ. */
    private static final Duration MARGIN = Duration.ofMinutes(6);
    /** A burst this many times smaller than the largest counts as routine churn. */
    private static final int CHURN_FACTOR = 10;

    /**
     * What a search found.
     *
     * @param candidates the deletions that may be meant, oldest first; with more than one, somebody has to choose
     * @param lesser the other bursts of deletions in the same time
     * @param gap the newest place where changes are missing, if any
     */
    public record Result(List<Burst> candidates, List<Burst> lesser, ChangeLogEntry.@Nullable Gap gap) {}

    private final Scope scope;
    private final Bursts bursts;
    private ChangeLogEntry.@Nullable Gap gap;
    /** A single key's last deletion. */
    private @Nullable Burst ofKey;

    private boolean keyTerminating;

    private DeletionSearch(Scope scope) {
        this.scope = scope;
        bursts = new Bursts();
    }

    /**
     * Searches back from a revision, whose time is about {@code time}.
     *
     * @param widening told each time that did not reach back far enough, since the next pass takes much longer
     */
    public static Result find(ChangeLog log, Scope scope, long revision, Instant time, Consumer<Instant> widening)
            throws IOException {
        Target until = new Target.Revision(revision);
        for (Duration window : WINDOWS) {
            Instant since = time.minus(window);
            ChangeLog.Span span = log.span(new Target.Time(since), until);
            if (span.first() == ChangeLog.FIRST_REVISION) break;
            DeletionSearch search = new DeletionSearch(scope);
            Result found = search.read(log, span);
            boolean begun = found.candidates.stream()
                    .allMatch(burst -> burst.requested().isAfter(since.plus(MARGIN)));
            if (begun && search.suffices(found, window)) return found;
            widening.accept(since);
        }
        return new DeletionSearch(scope).read(log, log.span(new Target.Revision(1), until));
    }

    /** Whether to stop searching. A few deletions in the last hour may be churn that followed the real accident. */
    private boolean suffices(Result found, Duration window) {
        if (found.candidates.isEmpty()) return false;
        return !window.equals(HOUR)
                || switch (scope.shape()) {
                    case KEY -> true;
                    case NAMESPACE -> found.candidates.stream().anyMatch(Burst::isWholeNamespace);
                    case RANGE -> found.candidates.stream().anyMatch(BurstDetector::couldBeBurst);
                };
    }

    private Result read(ChangeLog log, ChangeLog.Span span) throws IOException {
        ChangeLog.Extent extent = log.read(span, scope, this::add);
        if (scope.shape() == Scope.Shape.KEY) {
            return new Result(ofKey == null ? List.of() : List.of(ofKey), List.of(), gap);
        }
        List<Burst> all = bursts.deletions(extent);
        List<Burst> candidates = choose(all, bursts.lastDeletions());
        return new Result(
                candidates,
                all.stream().filter(one -> !candidates.contains(one)).toList(),
                gap);
    }

    private void add(ChangeLogEntry entry) {
        switch (entry) {
            case ChangeLogEntry.Edit edit when scope.shape() == Scope.Shape.KEY -> follow(edit);
            case ChangeLogEntry.Edit edit -> bursts.add(edit);
            case ChangeLogEntry.Gap missing -> gap = missing;
            case ChangeLogEntry.Beyond unused -> {} // the plan names them
            case ChangeLogEntry.Undated unused -> {} // the stamps tell
        }
    }

    private void follow(ChangeLogEntry.Edit edit) {
        boolean terminating = edit.kind() == ChangeLogEntry.Kind.TERMINATING;
        if (terminating || edit.kind() == ChangeLogEntry.Kind.DELETED) {
            if (ofKey == null || !keyTerminating) ofKey = Burst.marked(Burst.Group.ALL, edit);
            if (!terminating) ofKey = ofKey.and(edit.at());
        }
        keyTerminating = terminating;
    }

    /** The newest significant deletion, and any other that the operator could just as well mean. */
    private static List<Burst> choose(List<Burst> all, List<Burst> lastRuns) {
        if (all.isEmpty()) {
            // If keys are deleted now and then, the operator may not mean the very last deletion.
            return lastRuns.stream()
                    .filter(run -> isWithin(HOUR, run, lastRuns.getLast()))
                    .toList();
        }
        long largest = all.stream().mapToLong(Burst::count).max().orElseThrow();
        List<Burst> significant = all.stream()
                .filter(one -> one.isWholeNamespace() || CHURN_FACTOR * one.count() >= largest)
                .toList();
        Burst newest = significant.getLast();
        List<Burst> candidates = new ArrayList<>(significant.stream()
                .filter(one -> one.equals(newest) || rivals(one, newest))
                .toList());
        if (newest.isWholeNamespace()) return List.copyOf(candidates);
        Burst run = lastRuns.getLast();
        // Nothing tells whether the few requests around a large one belong to it.
        boolean surrounds = newest.requests() == 1 && run.requests() > 1 && run.holds(newest);
        if (surrounds || !isWithin(HOUR, newest, run)) candidates.add(run);
        return List.copyOf(candidates);
    }

    private static boolean isWithin(Duration pause, Burst older, Burst newer) {
        return newer.first().elapsedSeconds() - older.last().elapsedSeconds() <= pause.toSeconds();
    }

    /**
     * Whether a deletion may be meant just as well as one that came after the log's end, at a time that nobody knows.
     *
     * @param count how many keys the later one took
     * @param wholeNamespace whether the later one took a Namespace object
     */
    public static boolean rivalsUnseen(Burst older, Instant end, long count, boolean wholeNamespace) {
        boolean larger = older.count() > 2 * count;
        boolean close = older.last().time().plus(MARGIN).isAfter(end);
        return wholeNamespace ? larger && close : larger || close || older.isWholeNamespace();
    }

    private static boolean rivals(Burst older, Burst newest) {
        boolean larger = older.count() > 2 * newest.count();
        // A deletion that paused is several bursts, and a namespace may have been emptied before it was deleted.
        boolean close = isWithin(MARGIN, older, newest);
        if (!newest.isWholeNamespace()) return larger || close || older.isWholeNamespace();
        return older.isWholeNamespace() ? !older.group().equals(newest.group()) : larger && close;
    }
}
