package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Pruner;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.command.Command;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.HumanBytes;
import io.binnacle.base.command.Invocation;
import io.binnacle.base.command.Output;
import io.binnacle.etcdbrctl.cli.JsonObject;
import io.binnacle.etcdbrctl.cli.OutputFormat;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** {@code prune}: one pass of garbage collection, or a preview of it. */
public final class PruneCommand {
    private PruneCommand() {}

    /** The command. */
    public static Command command() {
        return ArchiveFlags.with(
                new Command("prune", "Delete the backups that no rule keeps and a verified base replaces")
                        .exactly(0)
                        .flags(RetentionFlags.flags())
                        .flags(Flag.bool("dry-run", "say what would be deleted, and change nothing")),
                PruneCommand::run);
    }

    private static void run(Invocation call, Archive archive) throws IOException, CommandFailure {
        OutputFormat format = OutputFormat.of(call.flags());
        boolean dryRun = call.flags().bool("dry-run");
        Pruner pruner = new Pruner(archive, RetentionFlags.read(call.flags()));
        Pruner.Result result = dryRun ? pruner.preview() : pruner.prune();
        List<Map.Entry<Item, String>> kept = result.kept().entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparingLong(Item::timeline).thenComparing(Item.BY_REVISION)))
                .toList();
        Output out = call.out();
        if (format == OutputFormat.JSON) {
            List<JsonObject> reasons = kept.stream()
                    .map(base ->
                            new JsonObject().put("name", base.getKey().path()).put("reason", base.getValue()))
                    .toList();
            out.line(new JsonObject()
                    .put("dryRun", dryRun)
                    .texts(
                            "deleted",
                            result.deleted().stream().map(ObjectName::path).toList())
                    .put("bytes", result.bytes())
                    .put("chunks", result.chunks())
                    .put("locked", result.locked())
                    .objects("kept", reasons)
                    .toString());
            return;
        }
        List<ObjectName> bases =
                result.deleted().stream().filter(ObjectName::base).toList();
        for (ObjectName base : bases) out.line("delete  " + Shown.time(base.created()) + "  " + base);
        for (Map.Entry<Item, String> base : kept) {
            out.line("keep    " + Shown.time(base.getKey().time()) + "  "
                    + base.getKey().path() + "  " + base.getValue());
        }
        out.line((dryRun ? "Would delete " : "Deleted ") + HumanBytes.format(result.bytes()) + " (bases: "
                + bases.size() + ", deltas: " + (result.deleted().size() - bases.size()) + ", chunks: "
                + result.chunks() + ").");
        if (result.locked() > 0) {
            out.line("Objects that the store still locks, left for a later pass: " + result.locked() + ".");
        }
    }
}
