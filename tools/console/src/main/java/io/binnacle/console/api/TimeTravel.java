package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.Bursts;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.archive.history.Entry;
import io.binnacle.archive.history.Scope;
import io.binnacle.archive.history.Stamp;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.Words;
import io.binnacle.console.source.Backups;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Moment;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Span;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoder;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What changed when: the list of changes, and all that a slider over them needs. */
public record TimeTravel(Source source) {
    private static final int BUCKETS_MAX = 240;
    private static final int BURSTS_MAX = 40;

    /** The pace that is assumed for revisions without a time, as in the backups' log. */
    private static final double REVISION_SECONDS = 0.1;

    /** The revision and time of a moment. It restores nothing. */
    public String moment(Query query) throws IOException {
        long revision = source.revision(query.text("at"));
        List<Span> spans = source.spans();
        for (Span span : spans) {
            if (span.first() <= revision && revision <= span.last()) {
                return Moment.json(revision, source.time(revision), span.origin())
                        .toString();
            }
        }
        return source.at(revision).json().toString(); // which says why not
    }

    /** The latest changes, newest first. */
    public String changes(Query query) throws IOException {
        long last = source.revision(query.text("at"));
        long limit = query.number("limit", Tree.PAGE, Tree.PAGE_MAX);
        Bytes prefix = query.prefix("prefix");
        String kind = query.word("kind", "", "created", "updated", "terminating", "deleted");
        List<Edit> found = source.edits(query.number("after", 0, Long.MAX_VALUE - 1) + 1, last).reversed().stream()
                .filter(edit -> edit.key().startsWith(prefix))
                .filter(edit -> kind.isEmpty() || kind.equals(Words.of(edit.kind())))
                .limit(limit + 1)
                .toList();
        Problem stall = source.stalled();
        JsonWriter json = new JsonWriter(new StringBuilder()).open('{');
        json.field("revision", Math.min(last, source.lastEdited()))
                .name("changes")
                .open('[');
        found.stream().limit(limit).forEach(edit -> edit.fields(json.open('{')).close('}'));
        return json.close(']')
                .field("more", found.size() > limit)
                .field("stalled", stall == null ? null : stall.getMessage())
                .close('}')
                .toString();
    }

    /** The whole history at a glance. */
    public String timeline(Query query) throws IOException {
        List<Span> spans = source.spans();
        long first = spans.getFirst().first();
        long last = spans.getLast().last();
        JsonObject reading = source.reading(last);
        List<Edit> edits = source.editsSoFar(first + 1, last);
        JsonWriter json = new JsonWriter(new StringBuilder()).open('{');
        json.field("first", first).field("last", last).name("spans").open('[');
        for (Span span : spans) {
            json.open('{')
                    .field("first", span.first())
                    .field("last", span.last())
                    .field("from", span.origin().word())
                    .close('}');
        }
        json.close(']').name("buckets").open('[');
        buckets(json, first, last, edits);
        json.close(']').name("bursts").open('[');
        for (Burst burst : bursts(edits)) write(json, burst);
        return json.close(']')
                .field("reading", reading)
                .field("notes", notes(first, reading != null))
                .close('}')
                .toString();
    }

    private void buckets(JsonWriter json, long first, long last, List<Edit> edits) {
        long width = Math.ceilDiv(last - first + 1, BUCKETS_MAX);
        long firstEdited = source.firstEdited();
        int at = 0;
        for (long from = first; from <= last; from += width) {
            long to = Math.min(last, from + width - 1);
            int changes = 0;
            int deletions = 0;
            for (; at < edits.size() && edits.get(at).revision() <= to; at++) {
                changes++;
                if (edits.get(at).kind() == Entry.Kind.DELETED) deletions++;
            }
            json.open('{')
                    .field("first", from)
                    .field("last", to)
                    .field("time", source.time(to))
                    .field("changes", changes == 0 && to + 1 < firstEdited ? null : changes)
                    .field("deletions", deletions)
                    .close('}');
        }
    }

    /** By the rules of {@code etcdbrctl log}. */
    private List<Burst> bursts(List<Edit> edits) {
        Decoder decoder = source.decoder();
        Bursts bursts = new Bursts(new Scope(_ -> true, Scope.Shape.RANGE, decoder.prefix()));
        Stamp first = null;
        Stamp last = null;
        for (Edit edit : edits) {
            if (last == null || last.revision() != edit.revision()) last = stamp(edit, last);
            if (first == null) first = last;
            KeyValue pair =
                    new KeyValue(edit.key(), 0, edit.revision(), edit.after().version(), Bytes.EMPTY, 0);
            bursts.add(new Entry.Edit(last, edit.kind(), pair, decoder.key(edit.key())));
        }
        return bursts.largest(new ChangeLog.Extent(first, last), BURSTS_MAX);
    }

    private static Stamp stamp(Edit edit, @Nullable Stamp before) {
        Instant time = edit.time();
        double seconds = before == null ? 0 : before.elapsedSeconds();
        if (time != null && before != null && before.dated()) {
            seconds += Math.max(0, edit.timeMillis() - before.time().toEpochMilli()) / 1e3;
        } else if (before != null) {
            seconds += REVISION_SECONDS;
        }
        return new Stamp(edit.revision(), time == null ? Instant.EPOCH : time, time != null, seconds);
    }

    private void write(JsonWriter json, Burst burst) {
        Burst.Type type = burst.group().type();
        json.open('{')
                .field("kind", Words.of(burst.kind()))
                .field("group", type == Burst.Type.WHOLE_NAMESPACE ? "wholeNamespace" : Words.of(type))
                .field("name", Keys.text(Bytes.of(RawText.bytes(burst.group().name()))))
                .field("first", burst.first().revision())
                .field("last", burst.last().revision())
                .field("time", source.time(burst.first().revision()))
                .field("count", burst.count())
                .close('}');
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
