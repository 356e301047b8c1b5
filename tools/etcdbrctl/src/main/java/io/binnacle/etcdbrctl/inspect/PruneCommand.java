package io.binnacle.etcdbrctl.inspect;

import io.binnacle.archive.Archive;
import io.binnacle.archive.ArchiveHealth;
import io.binnacle.archive.Pruner;
import io.binnacle.archive.RetentionRequest;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.json.JsonObject;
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
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** {@code prune}: one pass of garbage collection, or a preview of it. */
public final class PruneCommand {
    private static final String SET = "set-retention";
    private static final String DROP = "drop-timeline";

    private PruneCommand() {}

    public static Command command() {
        return new Command("prune", "Delete the backups that no rule keeps and a verified base replaces")
                .exactly(0)
                .flags(RetentionFlags.flags())
                .flags(
                        Flag.bool("dry-run", "say what would be deleted, and change nothing"),
                        Flag.of(
                                FlagType.UINT32,
                                DROP,
                                "0",
                                "instead, delete all backups of the copy whose newest timeline this is"),
                        Flag.bool(SET, "record the retention flags even if they keep less than the store's own rules"))
                .flags(ArchiveFlags.flags())
                .runs(ArchiveAction.ofExisting(PruneCommand::run));
    }

    private static void run(Invocation call, Archive archive) throws IOException, CommandFailure {
        OutputFormat format = OutputFormat.of(call.flags());
        boolean dryRun = call.flags().bool("dry-run");
        RetentionRequest.Caller caller =
                call.flags().bool(SET) ? RetentionRequest.Caller.OPERATOR : RetentionRequest.Caller.ONE_OFF;
        Pruner pruner = new Pruner(archive, RetentionFlags.read(call.flags(), caller));
        long dropped = call.flags().number(DROP);
        Pruner.Result result = dropped != 0 ? pruner.drop(dropped, dryRun) : dryRun ? pruner.preview() : pruner.prune();
        List<String> leftInCopy = dropped != 0 && !dryRun ? dropCopy(call, dropped) : List.of();
        result.notes().forEach(Log.of(call)::warn);
        print(call.out(), format, result, dryRun);
        result.failures().forEach(Log.of(call)::error);
        if (!result.failures().isEmpty()) {
            throw CommandFailure.of(
                    1,
                    "objects that could not be deleted: " + result.failures().size()
                            + "; remove what protects them in the store, and run prune again");
        }
        if (!leftInCopy.isEmpty()) {
            throw CommandFailure.of(
                    1,
                    "objects that could not be deleted in the secondary store: " + leftInCopy.size()
                            + "; remove what protects them, and run prune --" + DROP + " " + dropped
                            + " with that store as the first");
        }
        ArchiveHealth health = archive.health();
        if (!health.restorable()) {
            throw CommandFailure.of(1, health.faults().getFirst().toString());
        }
    }

    /** Nothing else prunes a branch in the secondary store once its writer is gone. Logs and returns the failures. */
    private static List<String> dropCopy(Invocation call, long timeline) throws IOException, CommandFailure {
        try (Archive second = ArchiveFlags.openSecondary(call)) {
            // A branch whose objects are recorded as pruned is still there until they are deleted.
            if (second == null || second.catalog().tree().holderOf(timeline) == null) return List.of();
            List<String> failures = new Pruner(second, RetentionRequest.none(RetentionRequest.Caller.ONE_OFF))
                    .drop(timeline, false)
                    .failures();
            failures.forEach(Log.of(call)::error);
            return failures;
        }
    }

    private static void print(Output out, OutputFormat format, Pruner.Result result, boolean dryRun) {
        List<Map.Entry<Item, String>> kept = result.kept().entrySet().stream()
                .sorted(Map.Entry.comparingByKey(
                        Comparator.comparingLong(Item::timeline).thenComparing(Item.BY_REVISION)))
                .toList();
        if (format == OutputFormat.JSON) {
            List<JsonObject> reasons = kept.stream()
                    .map(base ->
                            new JsonObject().put("name", base.getKey().path()).put("reason", base.getValue()))
                    .toList();
            out.line(new JsonObject()
                    .put("dryRun", dryRun)
                    .list(
                            "deleted",
                            result.deleted().stream().map(ObjectName::path).toList())
                    .put("bytes", result.bytes())
                    .put("chunks", result.chunks())
                    .put("locked", result.locked().size())
                    .list("kept", reasons)
                    .put("retention", result.retention().toString())
                    .list("failures", result.failures())
                    .toString());
            return;
        }
        List<ObjectName> bases =
                result.deleted().stream().filter(ObjectName::base).toList();
        out.line("Retention: " + result.retention() + ".");
        for (ObjectName base : bases) out.line("delete  " + HistoryText.time(base.created()) + "  " + base);
        for (Map.Entry<Item, String> base : kept) {
            out.line("keep    " + HistoryText.time(base.getKey().time()) + "  "
                    + base.getKey().path() + "  " + base.getValue());
        }
        out.line((dryRun ? "Would delete " : "Deleted ") + HumanBytes.format(result.bytes()) + " (bases: "
                + bases.size() + ", deltas: " + (result.deleted().size() - bases.size()) + ", chunks: "
                + result.chunks() + ").");
        if (!result.locked().isEmpty()) {
            out.line("Objects that the store still locks, left for a later pass: "
                    + result.locked().size() + ", from " + result.locked().getFirst() + " on.");
        }
    }
}
