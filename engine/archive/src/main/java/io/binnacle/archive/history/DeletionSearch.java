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
 * Finds where the deletion of a key, range or namespace began. It reads the last hour of a log, and further back only
 * while that tells too little.
 *
 * <p>A Kubernetes object's deletion begins with its mark. Among many keys it is a namespace's deletion or a burst, or
 * without either the last run of deletions. Where that leaves doubt, all candidates are returned.
 */
public final class DeletionSearch {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<Duration> WINDOWS = List.of(HOUR, Duration.ofDays(1), Duration.ofDays(7));
    /** A deletion this close to a window's start may have begun before it. Also covers clocks that differ. */
    private static final Duration MARGIN = Duration.ofMinutes(6);
    /** A burst this many times smaller than another is churn beside it. */
    private static final int CHURN_FACTOR = 10;

    /**
     * What a search found.
     *
     * @param candidates the deletions that may be meant, oldest first; with more than one, somebody has to choose
     * @param lesser the other bursts of deletions in the same time
     * @param gap the newest place where changes are missing, if any
     */
    public record Finding(List<Burst> candidates, List<Burst> lesser, Entry.@Nullable Gap gap) {}

    private final Scope scope;
    private final Bursts bursts;
    private Entry.@Nullable Gap gap;
    /** A single key's last deletion. */
    private @Nullable Burst ofKey;

    private boolean keyTerminating;

    private DeletionSearch(Scope scope) {
        this.scope = scope;
        bursts = new Bursts(scope);
    }

    /**
     * Searches back from a revision, whose time is about {@code time}.
     *
     * @param widening told each time that did not reach back far enough, since the next pass takes much longer
     */
    public static Finding find(ChangeLog log, Scope scope, long revision, Instant time, Consumer<Instant> widening)
            throws IOException {
        Target until = new Target.Revision(revision);
        for (Duration window : WINDOWS) {
            Instant since = time.minus(window);
            ChangeLog.Span span = log.span(new Target.Time(since), until);
            if (span.first() == ChangeLog.FIRST_REVISION) break;
            DeletionSearch search = new DeletionSearch(scope);
            Finding finding = search.read(log, span);
            boolean begun = finding.candidates.stream()
                    .allMatch(burst -> burst.requested().isAfter(since.plus(MARGIN)));
            if (begun && search.suffices(finding, window)) return finding;
            widening.accept(since);
        }
        return new DeletionSearch(scope).read(log, log.span(new Target.Revision(1), until));
    }

    /** What looks like churn in the last hour may follow the real deletion, so that takes a day's comparison. */
    private boolean suffices(Finding finding, Duration window) {
        if (finding.candidates.isEmpty()) return false;
        return !window.equals(HOUR)
                || switch (scope.shape()) {
                    case KEY -> true;
                    case NAMESPACE -> finding.candidates.stream().anyMatch(Burst::isWholeNamespace);
                    case RANGE -> finding.candidates.stream().anyMatch(Series::couldBeBurst);
                };
    }

    private Finding read(ChangeLog log, ChangeLog.Span span) throws IOException {
        ChangeLog.Extent extent = log.read(span, scope, this::add);
        if (scope.shape() == Scope.Shape.KEY) {
            return new Finding(ofKey == null ? List.of() : List.of(ofKey), List.of(), gap);
        }
        List<Burst> all = bursts.deletions(extent);
        List<Burst> candidates = choose(all, bursts.lastDeletions());
        return new Finding(
                candidates,
                all.stream().filter(one -> !candidates.contains(one)).toList(),
                gap);
    }

    private void add(Entry entry) {
        switch (entry) {
            case Entry.Edit edit when scope.shape() == Scope.Shape.KEY -> follow(edit);
            case Entry.Edit edit -> bursts.add(edit);
            case Entry.Gap missing -> gap = missing;
            case Entry.Undated unused -> {} // the stamps tell
        }
    }

    private void follow(Entry.Edit edit) {
        boolean terminating = edit.kind() == Entry.Kind.TERMINATING;
        if (terminating || edit.kind() == Entry.Kind.DELETED) {
            if (ofKey == null || !keyTerminating) ofKey = Burst.marked(Burst.Group.ALL, edit);
            if (!terminating) ofKey = ofKey.and(edit.at());
        }
        keyTerminating = terminating;
    }

    /** The newest deletion of weight, and with it every other that has as good a claim. */
    private static List<Burst> choose(List<Burst> all, List<Burst> lastRuns) {
        if (all.isEmpty()) {
            // Where keys go every now and then, the last to go need not be the one that is missed.
            return lastRuns.stream()
                    .filter(run -> isWithin(HOUR, run, lastRuns.getLast()))
                    .toList();
        }
        long largest = all.stream().mapToLong(Burst::count).max().orElseThrow();
        List<Burst> weighty = all.stream()
                .filter(one -> one.isWholeNamespace() || CHURN_FACTOR * one.count() >= largest)
                .toList();
        Burst newest = weighty.getLast();
        List<Burst> candidates = new ArrayList<>(weighty.stream()
                .filter(one -> one.equals(newest) || rivals(one, newest))
                .toList());
        if (!newest.isWholeNamespace() && !isWithin(HOUR, newest, lastRuns.getLast())) {
            candidates.add(lastRuns.getLast());
        }
        return candidates;
    }

    private static boolean isWithin(Duration pause, Burst older, Burst newer) {
        return newer.first().elapsedSeconds() - older.last().elapsedSeconds() <= pause.toSeconds();
    }

    private static boolean rivals(Burst older, Burst newest) {
        boolean larger = older.count() > 2 * newest.count();
        // A deletion that paused is several bursts, and a namespace may have been emptied before it was deleted.
        boolean close = isWithin(MARGIN, older, newest);
        if (!newest.isWholeNamespace()) return larger || close || older.isWholeNamespace();
        return older.isWholeNamespace() ? !older.group().equals(newest.group()) : larger && close;
    }
}
