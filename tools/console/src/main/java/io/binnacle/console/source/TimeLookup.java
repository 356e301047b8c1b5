package io.binnacle.console.source;

import io.binnacle.archive.history.Times;
import io.binnacle.base.Check;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Finds the revision of a time. The latest changes tell only if the source is {@code following} them. */
public record TimeLookup(Source source, RevisionClock clock, boolean following) {
    /** The first revision from a time on that can be shown and has a time itself, to stand in for one that has not. */
    public long revisionAfter(String moment) throws IOException {
        Instant time = parseTime(moment);
        long dated = source.listed(1, source.last()).stream()
                .filter(edit -> edit.time() != null && edit.time().isAfter(time))
                .mapToLong(Edit::revision)
                .findFirst()
                .orElse(Long.MAX_VALUE);
        for (SnapshotCatalog.Saved one : source.checkedSnapshots().known().saved()) {
            if (one.time().isAfter(time)) dated = Math.min(dated, one.last());
        }
        long known = Math.min(dated, clock.seenAfter(time));
        for (Span span : source.spans()) {
            if (known <= span.last()) return Math.max(known, span.first());
        }
        throw new Problem(Problem.Kind.GONE, "no later moment has a known time: give a revision");
    }

    /** The newest revision that is known to have been made by a time. It is 0 if none is, or the text is empty. */
    public long madeBy(String moment) throws IOException {
        if (moment.isEmpty()) return 0;
        Instant time = parseTime(moment);
        return clock.madeBy(time, source.editsSoFar(1, Long.MAX_VALUE));
    }

    /** In a file, "10m ago" counts from the last change that has a time. */
    private Instant parseTime(String moment) throws IOException {
        Instant end = null;
        if (source.facts() != null) {
            for (Edit edit : !following ? List.<Edit>of() : source.edits(1, source.last())) {
                if (edit.time() != null) end = edit.time();
            }
            if (end == null && source.timeline() != null) end = source.time(source.last());
        }
        try {
            return new Times(end == null ? Instant.now() : end, ZoneId.systemDefault()).parse(moment);
        } catch (Times.Unknown _) {
            throw Problem.invalid("a moment is a revision, or a time such as 2026-05-04T03:00:00Z");
        } catch (Times.Unclear unclear) {
            throw Problem.invalid(Check.present(unclear.getMessage()));
        }
    }

    /** A whole second includes the changes that are listed with it. */
    long revisionAt(String moment) throws IOException {
        Instant named = parseTime(moment);
        Instant time = named.equals(named.truncatedTo(ChronoUnit.SECONDS))
                ? named.plusSeconds(1).minusNanos(1)
                : named;
        if (!time.isBefore(Instant.now())) return source.last();
        long seen = !following ? 0 : clock.revisionAt(time, source.listed(1, source.last()));
        if (seen > 0) {
            long earlier = source.canShow(seen) ? 0 : source.checkedSnapshots().revisionAt(time);
            return earlier > 0 ? Math.min(earlier, seen) : seen;
        }
        source.checkedSnapshots();
        long saved = 0;
        try {
            for (History past : source.pasts()) saved = Math.max(saved, past.revisionAt(time));
        } catch (Problem beforeTheBackups) {
            if (saved == 0) throw beforeTheBackups;
        }
        if (saved > 0) return saved;
        throw new Problem(
                Problem.Kind.GONE,
                "no change is known by " + time.truncatedTo(ChronoUnit.SECONDS)
                        + ", because etcd keeps no times: give a revision");
    }
}
