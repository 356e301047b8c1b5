package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.command.Output;
import io.binnacle.etcdbrctl.restore.ArchiveAction;
import io.binnacle.etcdbrctl.restore.HistoryText;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.OutputFormat;
import io.binnacle.toolkit.store.ArchiveFlags;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** {@code list}: the timelines, what can be restored of each, and their objects. */
public final class ListCommand {
    /** The reason that older writers recorded for a first timeline. Above a list of backups it would mislead. */
    private static final String FIRST = "the store has none";

    private ListCommand() {}

    public static Command command() {
        return new Command("list", "List the backups and the revisions that can be restored")
                .exactly(0)
                .flags(
                        Flag.bool("deltas", "list each delta too"),
                        Flag.of(FlagType.UINT32, "timeline", "0", "list only this timeline"))
                .flags(ArchiveFlags.flags())
                .runs(ArchiveAction.ofExisting(ListCommand::run));
    }

    private static void run(Invocation call, Archive archive) throws IOException, CommandFailure {
        OutputFormat format = OutputFormat.of(call.flags());
        long only = call.flags().number("timeline");
        boolean deltas = call.flags().bool("deltas");
        Catalog catalog = archive.catalog();
        List<Timeline> timelines = catalog.timelines().stream()
                .filter(one -> only == 0 || one.id() == only)
                .toList();
        if (only != 0 && timelines.isEmpty()) {
            throw CommandFailure.of(1, "there is no timeline " + only + " in " + archive.location());
        }
        List<Item> items = catalog.items().stream()
                .filter(item -> (only == 0 || item.timeline() == only)
                        && (deltas || item.name().base()))
                .toList();
        catalog.problems().forEach(Log.of(call)::warn);
        if (format == OutputFormat.JSON) {
            printJson(call.out(), catalog, timelines, items);
        } else if (!timelines.isEmpty()) {
            for (Timeline timeline : timelines) print(call.out(), catalog, timeline);
            printSettings(call.out(), catalog.settings());
            printTable(call.out(), catalog, items);
        }
        ArchiveHealth health = archive.health(catalog);
        if (!health.restorable()) {
            throw CommandFailure.of(1, ItemText.text(health.faults().getFirst().toString()));
        }
    }

    private static void print(Output out, Catalog catalog, Timeline timeline) {
        Fact.Began origin = timeline.origin();
        String cluster = origin.clusterId() == 0 ? "" : ", cluster " + Long.toHexString(origin.clusterId());
        String parent = origin.parent() == 0
                ? ""
                : ", from " + (origin.parentRevision() == 0 ? "" : "revision " + origin.parentRevision() + " of ")
                        + "timeline " + origin.parent();
        out.line("Timeline " + timeline.id() + cluster + parent);
        String reason = origin.reason().equals(FIRST) ? "the first backup" : ItemText.text(origin.reason());
        out.line("  began: " + HistoryText.time(origin.time()) + " (" + reason + ")");
        long bytes = timeline.items().stream().mapToLong(Item::storedBytes).sum();
        out.line("  bases: " + timeline.bases().size() + ", deltas: "
                + timeline.deltas().size() + ", size: " + HumanBytes.format(bytes));
        for (Timeline.Span span : timeline.spans(item -> !catalog.missing(item))) {
            String until = span.from().equals(span.to())
                    ? ""
                    : " to " + HistoryText.time(span.to().time());
            out.line("  restorable: " + span + " ("
                    + HistoryText.time(span.from().time()) + until + ")");
        }
        for (Timeline.Rewind rewind : timeline.rewinds(item -> !catalog.missing(item))) {
            out.line("  by revision only: " + rewind + " (the history inside "
                    + rewind.base().path() + ", unless compacted)");
        }
        out.line("");
    }

    private static void printSettings(Output out, BranchSettings settings) {
        out.line("Retention: " + Objects.toString(settings.retention(), "not recorded") + ".");
        out.line("Encrypted: " + (settings.keyId() != null ? "yes" : "no") + ".");
        out.line("");
    }

    /** Prints row by row, since there may be hundreds of thousands. */
    private static void printTable(Output out, Catalog catalog, List<Item> items) {
        printRow(out, "TIMELINE", "REVISION", "TIME", "SIZE", "STATE", "OBJECT");
        for (Item item : items) {
            printRow(
                    out,
                    item.timeline(),
                    item.last(),
                    HistoryText.time(item.time()),
                    HumanBytes.format(item.storedBytes()),
                    ItemText.state(catalog, item),
                    item.path());
        }
    }

    private static void printRow(Output out, Object... cells) {
        out.line("%8s  %12s  %-20s  %7s  %-8s  %s".formatted(cells));
    }

    private static void printJson(Output out, Catalog catalog, List<Timeline> timelines, List<Item> items) {
        StringBuilder buffer = new StringBuilder();
        Timeline current = catalog.current();
        JsonWriter json = new JsonWriter(buffer)
                .open('{')
                .field(
                        "timelines",
                        timelines.stream().map(one -> json(catalog, one)).toList())
                .field("mainTimeline", catalog.ambiguity() == null && current != null ? current.id() : 0)
                .field("problems", catalog.problems())
                .field("retention", Objects.toString(catalog.settings().retention(), ""))
                .field("encrypted", catalog.settings().keyId() != null)
                .field("members", catalog.settings().get(Setting.MEMBERS));
        json.name("objects").open('[');
        for (Item item : items) {
            out.print(ItemText.write(json, catalog, item).toString());
            buffer.setLength(0);
        }
        out.line(json.close(']').close('}').toString());
    }

    private static JsonObject json(Catalog catalog, Timeline timeline) {
        Fact.Began origin = timeline.origin();
        List<JsonObject> spans = timeline.spans(item -> !catalog.missing(item)).stream()
                .map(span -> new JsonObject()
                        .put("firstRevision", span.from().last())
                        .put("lastRevision", span.to().last())
                        .put("firstTime", span.from().time().toString())
                        .put("lastTime", span.to().time().toString()))
                .toList();
        List<JsonObject> rewinds = timeline.rewinds(item -> !catalog.missing(item)).stream()
                .map(rewind -> new JsonObject()
                        .put("firstRevision", rewind.first())
                        .put("lastRevision", rewind.last())
                        .put("base", rewind.base().path()))
                .toList();
        return new JsonObject()
                .put("id", timeline.id())
                .put("clusterId", Long.toHexString(origin.clusterId()))
                .put("parent", origin.parent())
                .put("parentRevision", origin.parentRevision())
                .put("reason", origin.reason())
                .put("began", origin.time().toString())
                .put("lastSeen", timeline.time().toString())
                .put("bases", timeline.bases().size())
                .put("deltas", timeline.deltas().size())
                .list("restorable", spans)
                .list("byRevisionOnly", rewinds);
    }
}
