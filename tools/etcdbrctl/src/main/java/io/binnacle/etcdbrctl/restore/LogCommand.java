package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.Bursts;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.RevisionTime;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.restore.ArchiveHistory;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** {@code log}: lists the changes that a backup holds, and their bursts. */
public final class LogCommand {
    private static final int BURSTS_MAX = 20;
    private static final String ROW = "%-24s  %10s  %-11s  %s";
    private static final DateTimeFormatter MILLIS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    private final Invocation call;
    private final FlagValues flags;
    private final boolean json;
    private final BackupPrefixes prefixes;
    private final Bursts bursts;
    private final Map<ChangeLogEntry.Kind, Long> counts = new EnumMap<>(ChangeLogEntry.Kind.class);
    private boolean headed;

    private LogCommand(Invocation call) throws CommandFailure {
        this.call = call;
        flags = call.flags();
        json = OutputFormat.of(flags) == OutputFormat.JSON;
        prefixes = new BackupPrefixes(flags, Log.of(call));
        bursts = new Bursts();
    }

    public static Command command() {
        return new Command("log", "List what changed when, to find the moment of an accident")
                .describes("""
                    Lists the changes in the backups, oldest first, and sums up their bursts. It never shows values.
                    --since and --until take a revision, a time such as 2026-05-04T03:00:00Z, or "10m ago".\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(KeySelection.flags())
                .flags(
                        Flag.string("since", "the first revision or time; by default the oldest delta"),
                        Flag.of(FlagType.STRING, "until", "latest", "the last revision or time"),
                        Flag.bool("summary", "print only the totals and the bursts"),
                        Flag.bool("deletions", "list only deletions, and Kubernetes' marks for them"),
                        RestorePoint.TIMELINE)
                .exactly(0)
                .runs(ArchiveAction.of((call, archive) -> new LogCommand(call).run(archive.source())));
    }

    private void run(Archive archive) throws IOException, CommandFailure {
        Scope.Shape shape = prefixes.keys().shape();
        Catalog catalog = archive.catalog();
        List<Timeline> timelines = catalog.timelines();
        if (catalog.current() == null) throw CommandFailure.of(1, "there is no backup in " + archive.location());
        Target since = flags.given("since") ? RestorePoint.parse(flags.string("since"), timelines) : null;
        Target until = RestorePoint.parse(flags.string("until"), timelines);
        if (isReversed(since, until)) throw Options.invalid("--since lies after --until");
        Timeline timeline = choose(catalog, until);
        try (Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call))) {
            ChangeLog log = ArchiveHistory.log(archive, timeline, scratch.path());
            ChangeLog.Span span = log.span(since, until);
            Scope scope = prefixes.learn(archive, timeline, scratch.path()).scope();
            ChangeLog.Extent extent = log.read(span, scope, this::print);
            if (headed) call.out().line("");
            summarize(timeline, extent);
            if (counts.isEmpty()) adviseOnNothing(shape, since == null && span.first() > ChangeLog.FIRST_REVISION);
        }
        if (timelines.size() == 1 || flags.given(RestorePoint.TIMELINE.name())) return;
        Ambiguity ambiguity = catalog.ambiguity();
        if (ambiguity != null) Log.of(call).warn(ambiguity.what());
        String began = HistoryText.time(timeline.origin().time());
        Log.of(call)
                .info("timeline " + timeline.id() + " began at " + began + "; for the others, see list and --timeline");
    }

    private static boolean isReversed(@Nullable Target since, Target until) {
        if (since instanceof Target.Time(Instant first) && until instanceof Target.Time(Instant last)) {
            return first.isAfter(last);
        }
        return since instanceof Target.Revision(long first)
                && until instanceof Target.Revision(long last)
                && first > last;
    }

    private Timeline choose(Catalog catalog, Target until) throws CommandFailure {
        long id = flags.number(RestorePoint.TIMELINE.name());
        Instant time = until instanceof Target.Time(Instant then) ? then : Instant.MAX;
        Timeline timeline = id == 0 ? catalog.timelineAt(time) : catalog.timeline(id);
        if (timeline != null) return timeline;
        throw CommandFailure.of(1, "there is no timeline " + id + ": list shows those that there are");
    }

    private void print(ChangeLogEntry entry) {
        switch (entry) {
            case ChangeLogEntry.Edit edit -> {
                counts.merge(edit.kind(), 1L, Long::sum);
                bursts.add(edit);
                boolean deletion =
                        edit.kind() == ChangeLogEntry.Kind.DELETED || edit.kind() == ChangeLogEntry.Kind.TERMINATING;
                if (flags.bool("summary") || (flags.bool("deletions") && !deletion)) return;
                line(json ? json(edit).toString() : row(edit));
            }
            case ChangeLogEntry.Beyond(long revision, long count, Bytes first) ->
                note(
                        "alsoDeleted",
                        DiffRows.json(first).put("revision", revision).put("count", count),
                        "revision " + revision + " also deleted keys that are not selected: " + count + ", such as "
                                + DiffRows.text(first));
            case ChangeLogEntry.Gap gap -> {
                JsonObject fields = new JsonObject()
                        .put("firstRevision", gap.first())
                        .put("lastRevision", gap.last())
                        .put("reason", gap.reason());
                note("gap", fields, HistoryText.sentence(gap));
            }
            case ChangeLogEntry.Undated(long first, Instant latest, String reason) -> {
                JsonObject fields = new JsonObject()
                        .put("firstRevision", first)
                        .put("timeAtLatest", latest.toString())
                        .put("reason", reason);
                note(
                        "undated",
                        fields,
                        "times with < are upper bounds, from revision " + first + " on: " + Log.printable(reason));
            }
        }
    }

    private void note(String name, JsonObject fields, String text) {
        line(json ? new JsonObject().put(name, fields).toString() : "-- " + text);
    }

    private void line(String text) {
        if (!json && !headed && !flags.bool("summary")) {
            call.out().line(ROW.formatted("TIME", "REVISION", "CHANGE", "KEY"));
        }
        headed = !json;
        call.out().line(text);
    }

    private static String row(ChangeLogEntry.Edit edit) {
        RevisionTime at = edit.at();
        return ROW.formatted(
                at.dated()
                        ? MILLIS.format(at.time())
                        : "<" + HistoryText.time(at.time().plusSeconds(1)),
                Long.toString(at.revision()),
                ReportText.of(edit.kind()),
                DiffRows.text(edit.pair().key()));
    }

    private static JsonObject json(ChangeLogEntry.Edit edit) {
        JsonObject json =
                HistoryText.put(DiffRows.json(edit.pair().key()), edit.at()).put("change", ReportText.of(edit.kind()));
        KubernetesKey object = edit.object();
        if (object != null) json.put("kind", RawText.shown(object.kind()));
        if (object != null && !object.namespace().isEmpty()) json.put("namespace", RawText.shown(object.namespace()));
        if (edit.kind() == ChangeLogEntry.Kind.DELETED) return json;
        return json.put("valueBytes", edit.pair().value().length());
    }

    private void summarize(Timeline timeline, ChangeLog.Extent extent) throws CommandFailure {
        CommandResult summary = new CommandResult(call).put("timeline", timeline.id());
        RevisionTime first = extent.first();
        RevisionTime last = extent.last();
        if (first != null && last != null) {
            summary.put(
                    "searched",
                    new JsonObject().put("first", HistoryText.json(first)).put("last", HistoryText.json(last)),
                    HistoryText.times(first, last) + " (" + HistoryText.revisions(first.revision(), last.revision())
                            + ")");
        }
        summary.time("backedUpUntil", timeline.time());
        for (ChangeLogEntry.Kind kind : ChangeLogEntry.Kind.values())
            summary.put(ReportText.of(kind), counts.getOrDefault(kind, 0L));
        List<Burst> largest = bursts.largest(extent, BURSTS_MAX);
        List<String> sentences = largest.stream().map(HistoryText::sentence).toList();
        summary.list(
                        "bursts",
                        largest.stream().map(HistoryText::json).toList(),
                        sentences.isEmpty()
                                ? List.of("No bursts. Without --summary, each change is listed.")
                                : sentences)
                .print(call.out());
    }

    private void adviseOnNothing(Scope.Shape shape, boolean older) {
        String advice = "no change was found";
        if (shape == Scope.Shape.NAMESPACE)
            advice += "; check the name (" + prefixes.survey().searched() + ")";
        if (older) advice += "; --since 1 also reads the older history inside full snapshots";
        Log.of(call).info(advice);
    }
}
