package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Invocation;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cluster.ClusterFlags;
import io.binnacle.toolkit.restore.DecoderFlags;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.LivePairs;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;

/** {@code diff}: lists the keys that differ between two moments. */
public final class DiffCommand {
    private static final String LIVE = "live";

    private final Invocation call;
    private final Archive archive;
    private final BackupPrefixes prefixes;
    private final boolean ofNamespace;
    private final DiffRows rows;

    private DiffCommand(Invocation call, Archive archive) throws CommandFailure {
        this.call = call;
        this.archive = archive;
        prefixes = new BackupPrefixes(call.flags(), Log.of(call));
        ofNamespace = prefixes.keys().shape() == Scope.Shape.NAMESPACE;
        rows = DiffRows.of(call);
        if (rows.decoder() == null && call.flags().given(DecoderFlags.ENCRYPTION_CONFIG.name())) {
            throw Options.invalid("--encryption-config needs --show-diff");
        }
    }

    public static Command command() {
        return new Command("diff A B", "List the keys that differ between two moments")
                .describes("""
                    Lists the keys that were added, changed or removed from A to B. Each is a revision, a time such
                    as 2026-05-04T03:00:00Z or "10m ago", "latest" for the newest backup, or "live" for the running
                    cluster.\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(ClusterFlags.flags())
                .flags(KeySelection.flags())
                .flags(RestorePoint.TIMELINE)
                .flags(DiffRows.flags())
                .exactly(2)
                .runs(ArchiveAction.of((call, archive) -> new DiffCommand(call, archive.source()).run()));
    }

    private void run() throws IOException, CommandFailure {
        String first = call.arguments().getFirst();
        String second = call.arguments().getLast();
        if (first.equals(LIVE) && second.equals(LIVE)) throw Options.invalid("only one of the moments can be live");
        try (Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call))) {
            if (first.equals(LIVE) || second.equals(LIVE)) {
                withLive(moment(first.equals(LIVE) ? second : first), first.equals(LIVE), scratch.path());
            } else {
                between(moment(first), moment(second), scratch.path());
            }
        }
    }

    private RestorePoint moment(String word) throws IOException, CommandFailure {
        return new RestorePoint(
                RestorePoint.parse(word, archive.catalog().timelines()),
                call.flags().number(RestorePoint.TIMELINE.name()),
                Bytes.EMPTY);
    }

    private void withLive(RestorePoint moment, boolean liveFirst, Path scratch) throws IOException, CommandFailure {
        try (LiveCluster cluster = new LiveCluster(ClusterFlags.read(call));
                Replayed past = replayer(scratch)
                        .reach(
                                moment,
                                moment.planTarget(archive.seenBy(
                                        cluster.header(prefixes.keys().range().from())
                                                .getClusterId())));
                OrderedPairs stored = past.pairs(keys(past), scratch);
                OrderedPairs live = new LivePairs(cluster, prefixes.keys())) {
            print(liveFirst ? live : stored, liveFirst ? stored : live);
        }
    }

    private void between(RestorePoint first, RestorePoint second, Path scratch) throws IOException, CommandFailure {
        Plan plan = first.planTarget(archive);
        try (Replayed later = replayer(scratch.resolve("b")).reach(second, second.planTarget(archive));
                Replayed own = !first.isLatest() && holds(later, plan)
                        ? null
                        : replayer(scratch.resolve("a")).reach(first, plan);
                OrderedPairs from = own == null
                        ? later.database().pairs(plan.revision(), keys(later)::contains, scratch)
                        : own.pairs(keys(later, own), scratch);
                OrderedPairs to = later.pairs(prefixes.keys(), scratch)) {
            print(from, to);
        }
    }

    private KeySelection keys(Replayed... moments) throws IOException, CommandFailure {
        if (ofNamespace) {
            for (Replayed moment : moments) prefixes.learn(moment);
            prefixes.survey().warnings().forEach(Log.of(call)::warn);
        }
        return prefixes.keys();
    }

    /** Whether the plan's revision is part of a history that is already here. */
    private static boolean holds(Replayed replayed, Plan plan) throws IOException {
        return plan.timeline() == replayed.plan().timeline()
                && plan.revision() <= replayed.revision()
                && plan.revision() >= replayed.database().facts().compactRevision();
    }

    private PlanReplayer replayer(Path directory) {
        return new PlanReplayer(archive, directory, PlanReplayer.Mode.LOOK, Log.of(call));
    }

    private void print(OrderedPairs from, OrderedPairs to) throws IOException, CommandFailure {
        Difference.Counts counts = new Difference.Counts();
        Difference.each(from, to, difference -> {
            Difference.Kind kind = difference.kind();
            counts.count(kind);
            if (kind != Difference.Kind.UNCHANGED) call.out().line(rows.line(difference));
        });
        new CommandResult(call).counts(counts::of).print(call.out());
        if (ofNamespace && counts.remaining() + counts.of(Difference.Kind.REMOVED) == 0)
            Log.of(call)
                    .info("neither moment has the namespace ("
                            + prefixes.survey().searched() + ")");
    }
}
