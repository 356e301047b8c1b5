package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.Bursts;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.RevisionTime;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Deletion;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.ProgressMeter.Progress;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Span;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What changed when: the list of changes, and all that a slider over them needs. */
public record TimelineRoutes(Source source) {
    private static final int BUCKETS_MAX = 240;
    private static final int BURSTS_MAX = 40;

    /** The pace that is assumed for revisions without a time, as in the backups' log. */
    private static final double REVISION_SECONDS = 0.1;

    /** The revision and time of a moment. It restores nothing. */
    public RevisionView.Shown moment(Query query) throws IOException {
        long revision =
                query.has("after") ? source.revisionAfter(query.text("after")) : source.revision(query.text("at"));
        List<Span> spans = source.spans();
        for (Span span : spans) {
            if (span.first() <= revision && revision <= span.last()) {
                return new RevisionView.Shown(revision, source.time(revision), span.from());
            }
        }
        return source.at(revision).shown(); // throws, and says why the revision cannot be shown
    }

    /** The latest changes, newest first. */
    public Contract.Changes changes(Query query) throws IOException {
        long last = source.revision(query.text("at"));
        long limit = query.number("limit", TreeRoute.PAGE, TreeRoute.PAGE_MAX);
        Bytes prefix = query.prefix("prefix");
        String kind = query.word("kind", "", "created", "updated", "terminating", "deleted");
        long first = query.number("after", 0, Long.MAX_VALUE - 1) + 1;
        List<Edit> found = source.listed(first, last).reversed().stream()
                .filter(edit -> edit.key().startsWith(prefix))
                .filter(edit -> kind.isEmpty() || kind.equals(ReportText.of(edit.kind())))
                .limit(limit + 1)
                .toList();
        long unlisted = source.dropped(first, last).stream()
                .mapToLong(one -> one.count() - one.sample().size())
                .sum();
        Problem stall = source.stalled();
        return new Contract.Changes(
                Math.min(last, source.lastEdited()),
                found.stream()
                        .limit(limit)
                        .map(edit -> Contract.Change.of(edit, source))
                        .toList(),
                found.size() > limit,
                unlisted,
                stall == null ? null : stall.getMessage());
    }

    /** The whole history at a glance. */
    public Contract.Timeline timeline(Query query) throws IOException {
        List<Span> spans = source.spans();
        long first = spans.getFirst().first();
        long last = spans.getLast().last();
        Progress reading = source.reading(last);
        List<Edit> edits = source.editsSoFar(first + 1, last);
        List<Contract.Burst> bursts = Stream.concat(
                        source.dropped(first + 1, last).stream().map(TimelineRoutes::burst),
                        bursts(edits).stream().map(this::describe))
                .toList();
        return new Contract.Timeline(
                first, last, spans, buckets(first, last, edits), bursts, reading, notes(first, reading != null));
    }

    private List<Contract.Bucket> buckets(long first, long last, List<Edit> edits) {
        List<Contract.Bucket> buckets = new ArrayList<>();
        long width = Math.ceilDiv(last - first + 1, BUCKETS_MAX);
        long firstEdited = source.firstEdited();
        int at = 0;
        for (long from = first; from <= last; from += width) {
            long to = Math.min(last, from + width - 1);
            int changes = 0;
            int deletions = 0;
            for (; at < edits.size() && edits.get(at).revision() <= to; at++) {
                changes++;
                if (edits.get(at).kind() == ChangeLogEntry.Kind.DELETED) deletions++;
            }
            boolean unread = changes == 0 && to + 1 < firstEdited;
            buckets.add(new Contract.Bucket(from, to, source.time(to), unread ? null : changes, deletions));
        }
        return buckets;
    }

    /** By the rules of {@code etcdbrctl log}. */
    private List<Burst> bursts(List<Edit> edits) {
        Decoder decoder = source.decoder();
        Bursts bursts = new Bursts(new Scope(_ -> true, Scope.Shape.RANGE, decoder.prefix()));
        RevisionTime first = null;
        RevisionTime last = null;
        for (Edit edit : edits) {
            if (last == null || last.revision() != edit.revision()) last = stamp(edit, last);
            if (first == null) first = last;
            KeyValue pair =
                    new KeyValue(edit.key(), 0, edit.revision(), edit.after().version(), Bytes.EMPTY, 0);
            bursts.add(new ChangeLogEntry.Edit(last, edit.kind(), pair, decoder.key(edit.key())));
        }
        return bursts.largest(new ChangeLog.Extent(first, last), BURSTS_MAX);
    }

    private static RevisionTime stamp(Edit edit, @Nullable RevisionTime before) {
        Instant time = edit.time();
        double seconds = before == null ? 0 : before.elapsedSeconds();
        if (time != null && before != null && before.dated()) {
            seconds += Math.max(0, edit.timeMillis() - before.time().toEpochMilli()) / 1e3;
        } else if (before != null) {
            seconds += REVISION_SECONDS;
        }
        return new RevisionTime(edit.revision(), time == null ? Instant.EPOCH : time, time != null, seconds);
    }

    private Contract.Burst describe(Burst burst) {
        return new Contract.Burst(
                burst.kind(),
                burst.group().type(),
                Bytes.of(RawText.bytes(burst.group().name())),
                burst.first().revision(),
                burst.last().revision(),
                source.time(burst.first().revision()),
                burst.count());
    }

    private static Contract.Burst burst(Deletion deletion) {
        return new Contract.Burst(
                ChangeLogEntry.Kind.DELETED,
                deletion.folder().isEmpty() ? Burst.Type.ALL : Burst.Type.PREFIX,
                deletion.folder(),
                deletion.revision(),
                deletion.revision(),
                deletion.sample().getFirst().time(),
                deletion.count());
    }

    private List<String> notes(long first, boolean reading) {
        List<String> notes = new ArrayList<>();
        Problem stall = source.stalled();
        if (stall != null) notes.add("New changes do not arrive: " + stall.getMessage() + ".");
        Backups backups = source.backups();
        Backups.Holdings holdings = backups == null ? null : backups.holdings();
        if (holdings != null && !holdings.fault().isEmpty()) notes.add("Backups: " + holdings.fault() + ".");
        if (backups == null && first > 1) {
            notes.add("Revisions before " + first + " are compacted. To see them, name the store of backups.");
        }
        long firstEdited = source.firstEdited();
        if (!reading && firstEdited > first + 1 && firstEdited != Long.MAX_VALUE) {
            notes.add("Changes before revision " + firstEdited + " are not listed, but each moment can be shown.");
        }
        return notes;
    }
}
