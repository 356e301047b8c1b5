package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.Bursts;
import io.binnacle.archive.history.ChangeBatch;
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
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** What changed when: all that a slider over the history needs. */
public record TimelineRoutes(Source source) {
    private static final int BUCKETS_MAX = 240;
    private static final int BURSTS_MAX = 40;

    /** A burst that begins this near to the first known change may have begun before it. */
    private static final int EDGE_REVISIONS = 10;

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

    /** By the rules of {@code etcdbrctl log}. A deletion that has left the journal counts with all its keys. */
    private List<Contract.Burst> bursts(long oldest, long newest) {
        List<Edit> edits = new ArrayList<>(source.editsSoFar(oldest + 1, newest));
        Map<Long, Deletion> dropped =
                source.dropped(oldest + 1, newest).stream().collect(Collectors.toMap(Deletion::revision, one -> one));
        edits.removeIf(edit -> dropped.containsKey(edit.revision())); // dropped since the line above
        dropped.values().forEach(one -> edits.add(one.sample().getFirst()));
        edits.sort(Comparator.comparingLong(Edit::revision));
        Decoder decoder = source.decoder();
        Bursts bursts = new Bursts();
        RevisionTime first = null;
        RevisionTime last = null;
        for (Edit edit : edits) {
            if (last == null || last.revision() != edit.revision()) last = stamp(edit, last);
            if (first == null) first = last;
            Deletion whole = dropped.get(edit.revision());
            if (whole != null) {
                bursts.add(ChangeBatch.deletion(last, whole.prefix(), whole.count()));
            } else {
                KeyValue pair = new KeyValue(
                        edit.key(), 0, edit.revision(), edit.after().version(), Bytes.EMPTY, 0);
                bursts.add(new ChangeLogEntry.Edit(last, edit.kind(), pair, decoder.key(edit.key())));
            }
        }
        return bursts.largest(new ChangeLog.Extent(first, last), BURSTS_MAX).stream()
                .map(burst -> describe(burst, oldest))
                .toList();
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

    private Contract.Burst describe(Burst burst, long oldest) {
        long first = burst.first().revision();
        long unknown = first < source.firstEdited() ? oldest : Math.max(oldest, source.firstEdited() - 1);
        Burst.Type group = burst.group().type();
        return new Contract.Burst(
                burst.kind(),
                group,
                group == Burst.Type.ALL || group == Burst.Type.KIND
                        ? burst.prefix()
                        : Bytes.of(RawText.bytes(burst.group().name())),
                first,
                burst.last().revision(),
                source.time(first),
                burst.count(),
                burst.requests(),
                burst.requests() != 1 && unknown > 1 && first - unknown <= EDGE_REVISIONS);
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
