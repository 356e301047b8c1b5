package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.Bursts;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.RevisionTime;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Deletion;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.ProgressMeter.Progress;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.SnapshotCatalog;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Span;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.toolkit.restore.Revisions;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What changed when: all that a slider over the history needs. */
public record TimelineRoutes(Source source) {
    private static final int BUCKETS_MAX = 240;
    private static final int BURSTS_MAX = 40;

    /** The pace that is assumed for revisions without a time, as in the backups' log. */
    private static final double REVISION_SECONDS = 0.1;

    /** The revision and time of a moment. It restores nothing. */
    public RevisionView.Shown moment(Query query) throws IOException {
        long revision = query.has("after")
                ? source.times().revisionAfter(query.text("after"))
                : source.revision(query.text("at"));
        List<Span> spans = source.spans();
        for (Span span : spans) {
            if (span.contains(revision)) {
                return new RevisionView.Shown(revision, source.time(revision), span.from());
            }
        }
        return source.at(revision).shown(); // throws, and says why the revision cannot be shown
    }

    /** The history at a glance: all of it, or {@code since} a time. */
    public Contract.Timeline timeline(Query query) throws IOException {
        Progress reading = source.reading(source.last());
        List<Span> spans = source.spans();
        long oldest = spans.getFirst().first();
        long last = spans.getLast().last();
        long first = Math.clamp(source.times().madeBy(query.text("since")), oldest, last);
        return new Contract.Timeline(
                first,
                last,
                spans,
                buckets(first, last, source.editsSoFar(first + 1, last)),
                bursts(oldest, last).stream()
                        .filter(burst -> burst.last() > first)
                        .toList(),
                source.snapshots().known().saved().stream()
                        .map(one -> new Contract.SavedSnapshot(
                                one.name(), one.last(), one.time(), one.entry().bytes()))
                        .toList(),
                reading,
                notes(oldest, reading != null));
    }

    /** The widest burst of deletions that holds those of a prefix in some revisions, or null. */
    Contract.@Nullable Burst around(Bytes prefix, Revisions span) throws IOException {
        return bursts(source.spans().getFirst().first(), source.last()).stream()
                .filter(one -> one.kind() == ChangeLogEntry.Kind.DELETED && one.group() == Burst.Type.PREFIX)
                .filter(one ->
                        prefix.startsWith(one.name()) && one.first() <= span.first() && span.last() <= one.last())
                .max(Comparator.comparingLong(Contract.Burst::count))
                .orElse(null);
    }

    /** A deletion that has partly left the journal is joined again. One whose start is not known says so. */
    private List<Contract.Burst> bursts(long oldest, long last) {
        List<Deletion> dropped = new ArrayList<>(source.dropped(oldest + 1, last));
        long unknown = Math.max(oldest, source.firstEdited() - 1);
        List<Contract.Burst> all = new ArrayList<>();
        for (Burst found : bursts(source.editsSoFar(oldest + 1, last))) {
            Contract.Burst burst = describe(found, unknown);
            Deletion start = dropped.stream()
                    .filter(one -> burst.kind() == ChangeLogEntry.Kind.DELETED
                            && one.continuesWith(burst.first(), burst.name()))
                    .findFirst()
                    .orElse(null);
            if (start != null) {
                dropped.remove(start);
                all.add(burst(start.and(burst.name(), burst.last(), burst.count())));
            } else if (burst.group() == Burst.Type.PREFIX
                    && burst.kind() == ChangeLogEntry.Kind.DELETED
                    && !source.decoder().prefixes().covers(burst.name())) {
                all.addAll(BurstFocus.of(burst, source.editsSoFar(burst.first(), burst.last())));
            } else {
                all.add(burst);
            }
        }
        return Stream.concat(dropped.stream().map(TimelineRoutes::burst), all.stream())
                .toList();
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
        Bursts bursts = new Bursts();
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

    private Contract.Burst describe(Burst burst, long unknown) {
        return new Contract.Burst(
                burst.kind(),
                burst.group().type(),
                Bytes.of(RawText.bytes(burst.group().name())),
                burst.first().revision(),
                burst.last().revision(),
                source.time(burst.first().revision()),
                burst.count(),
                unknown > 1 && burst.first().revision() - unknown <= Deletion.GAP_REVISIONS_MAX);
    }

    private static Contract.Burst burst(Deletion deletion) {
        return new Contract.Burst(
                ChangeLogEntry.Kind.DELETED,
                deletion.folder().isEmpty() ? Burst.Type.ALL : Burst.Type.PREFIX,
                deletion.folder(),
                deletion.first(),
                deletion.last(),
                deletion.sample().getFirst().time(),
                deletion.count(),
                deletion.partial());
    }

    private List<String> notes(long first, boolean reading) {
        List<String> notes = new ArrayList<>();
        Problem stall = source.stalled();
        if (stall != null) notes.add("New changes do not arrive: " + stall.getMessage() + ".");
        Backups backups = source.backups();
        Backups.Holdings holdings = backups == null ? null : backups.holdings();
        if (holdings != null && !holdings.fault().isEmpty()) notes.add("Backups: " + holdings.fault() + ".");
        SnapshotCatalog snapshots = source.snapshots().known();
        snapshots.remarks().forEach(remark -> notes.add(remark + "."));
        if (backups == null && snapshots.saved().isEmpty() && first > 1) {
            notes.add("Revisions before " + first
                    + " are compacted. To see them, give --snapshot or name the store of backups.");
        }
        long firstEdited = source.firstEdited();
        if (!reading && firstEdited > first + 1 && firstEdited != Long.MAX_VALUE) {
            notes.add("Changes before revision " + firstEdited + " are not listed, but their moments can be compared.");
        }
        return notes;
    }
}
