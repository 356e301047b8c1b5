package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.ReportText;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.io.DataLayout;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.restore.DataDirectory;
import io.binnacle.restore.InitialCluster;
import io.binnacle.restore.Once;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.restore.Rewrite;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cluster.ClusterConnection;
import io.binnacle.toolkit.cluster.ClusterFlags;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.LivePairs;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.restore.RestoreProgress;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** {@code restore}: builds data directories from a backup, or rehearses that. */
public final class RestoreCommand {
    private final Invocation call;
    private final Archive archive;
    private final Log log;
    private final RestoreSettings settings;
    private final RestorePoint moment;
    private final CommandResult summary;
    private final RestoreProgress progress;
    private final FoundingMembers founders;
    private final Restore restore;
    private final PrintedCommands others;

    private RestoreCommand(Invocation call, Archive store) throws CommandFailure, IOException {
        this.call = call;
        others = new PrintedCommands(call.flags(), InstalledMember.complete(call));
        log = Log.of(call);
        settings = RestoreFlags.read(call.flags(), call.console());
        archive = own(store);
        moment = RestorePoint.read(call.flags());
        summary = new CommandResult(call);
        ProgressDisplay display = new ProgressDisplay(call);
        progress = new RestoreProgress(display, display::note);
        founders = FoundingMembers.read(call.flags(), settings);
        restore = new Restore(archive, founders, !call.flags().bool("dry-run"), progress, log::warn);
    }

    /** A pod that restores its own member, and a rehearsal against a live cluster, know their timeline. */
    private Archive own(Archive store) throws IOException, CommandFailure {
        if (settings.claim() == RestoreSettings.Claim.REPLACES) return store; // a recovery, whatever ran here before
        if (settings.once().isNamed())
            return store.seenBy(new DataDirectory(settings.dataDir(), settings.walDir()).clusterId());
        if (!call.flags().bool("dry-run")
                || !call.flags().given("endpoints")
                || store.catalog().tree().open().size() < 2) return store;
        try (LiveCluster live = new LiveCluster(ClusterFlags.read(call))) {
            return store.seenBy(live.header(Bytes.EMPTY).getClusterId());
        } catch (LiveCluster.Failed e) {
            log.warn("cannot ask the live cluster for its timeline: " + e.getMessage());
            return store;
        }
    }

    public static Command command() {
        return new Command("restore", "Restore any moment of a backup into a data directory")
                .describes("""
                    Restores a data directory, by default to the newest state in the store. Data that is already
                    there moves to quarantine-TIME in that directory. Run an interrupted restore again to go on.

                    For a cluster, stop all members, and restore one with --accept. Give its --name and --data-dir
                    unless /etc/etcd/etcd.env has them. The command prints the command for each other member.\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(RestoreFlags.flags())
                .flags(RestorePoint.flags())
                .flags(ClusterFlags.flags())
                .flags(Once.flags())
                .flags(
                        ArchiveAction.ALLOW_EMPTY,
                        ProgressDisplay.FLAG,
                        KeySelection.KUBERNETES_PREFIX,
                        PlainSnapshot.FLAG,
                        RestoreFlags.ACCEPT,
                        FoundingMembers.ALL,
                        FoundingMembers.CLUSTER_ID,
                        Flag.bool("dry-run", "only say what would come back; with --endpoints, also what differs"),
                        Flag.string("progress-address", "serve /restore/progress at this host:port"))
                .exactly(0)
                .runs(RestoreCommand::runUnlessDone);
    }

    /** A pod that has nothing to restore must start even if the store is away. */
    private static void runUnlessDone(Invocation call) throws CommandFailure, InterruptedException {
        Once once = Once.read(call.flags());
        if (once.isNamed()
                && (call.flags().given("initial-cluster") || call.flags().bool("all-members"))) {
            throw Options.invalid(
                    "--once makes a cluster of one, so it does not go with --initial-cluster or --all-members");
        }
        String skipped = once.skipped(call.console().file(call.flags().string("data-dir")));
        if (skipped.isEmpty()) {
            ArchiveAction action = (_, archive) -> new RestoreCommand(call, archive.source()).run();
            boolean plain = call.flags().given(PlainSnapshot.FLAG.name());
            (plain ? PlainSnapshot.around(action) : ArchiveAction.of(action)).run(call);
        } else {
            Log.of(call).info(skipped);
        }
    }

    private void run() throws IOException, CommandFailure {
        try (var _ = serveProgress()) {
            if (moment.isLatest()) log.info("Finding latest set of snapshot to recover from...");
            if (call.flags().bool("dry-run")) {
                dryRun();
            } else {
                checkLog();
                Restore.Result restored = restore.to(moment);
                describe(restored);
                if (!founders.all() && founders.clusterId().isEmpty() && !restored.late()) tellOthers(restored);
                if (settings.claim() == RestoreSettings.Claim.DESCENDS
                        && founders.clusterId().isEmpty()) {
                    log.info("This cluster does not replace its original, not even in the same place, unless another"
                            + " member's restore had --accept. If it is no drill, run this with the store's flags: "
                            + Ambiguity.accept(0, restored.clusterId()));
                }
                log.info("Successfully restored the etcd data directory.");
            }
        }
        summary.print(call.out());
    }

    private void tellOthers(Restore.Result restored) {
        List<JsonObject> objects = new ArrayList<>();
        List<String> lines = new ArrayList<>();
        others.of(restored.cluster(), planFlags(restored)).forEach((name, command) -> {
            objects.add(new JsonObject().put("name", name).put("command", command));
            lines.add("On the host of " + ReportText.printable(name) + ", run:");
            // A command with control characters is commented out, since escaping them changes its meaning.
            String shown = ReportText.printable(command);
            lines.add("  " + (shown.equals(command) ? command : "# " + shown));
        });
        summary.list("otherMembers", objects, lines);
    }

    /** A member that found its old log beside the new database would apply entries of another history. */
    private void checkLog() throws CommandFailure {
        if (settings.walDir() != null && call.flags().bool("all-members")) {
            throw Options.invalid("--wal-dir is one member's, so it does not go with --all-members");
        }
        if (settings.walDir() == null && new DataDirectory(settings.dataDir()).lacksLog()) {
            Path usual = settings.dataDir().resolve(DataLayout.WAL);
            throw CommandFailure.of(
                    1,
                    "there is no log in " + usual + ": if the member keeps it elsewhere, add its --wal-dir, so that"
                            + " the old log is set aside; if the log is lost, add --wal-dir " + usual);
        }
    }

    private @Nullable WebServer serveProgress() throws IOException, CommandFailure {
        String address = call.flags().string("progress-address");
        if (address.isEmpty()) return null;
        WebServer server = WebServer.start(
                WebServer.address("progress-address", address),
                Map.of("/restore/progress", _ -> Response.json(progress.json())),
                log);
        log.info("Serving /restore/progress on port " + server.port());
        return server;
    }

    /** Does the work in a scratch directory, so that every figure is exact and the time is measured. */
    private void dryRun() throws IOException, CommandFailure {
        ClusterConnection live = call.flags().given("endpoints") ? ClusterFlags.read(call) : null;
        founders.check();
        long beganNanos = System.nanoTime();
        Catalog catalog = archive.catalog();
        try (Scratch scratch = Scratch.in(
                        Objects.requireNonNullElse(settings.replayDir(), ArchiveAction.tempDirectory(call)));
                Replayed past = restore.replayer(scratch.path()).reach(moment, moment.planTarget(archive, catalog))) {
            InitialCluster cluster = founders.cluster(past.database());
            describe(restore.write(past, catalog, cluster, 0, scratch.path().resolve("db")));
            progress.begin(RestoreProgress.Phase.DONE, 0, past.revision());
            summary.put("dryRun", true)
                    .put("expectedSeconds", Math.ceilDiv(System.nanoTime() - beganNanos, TimeUnit.SECONDS.toNanos(1)));
            summary.texts(
                    "deltaObjects",
                    past.plan().deltas().stream().map(Item::path).toList());
            breakdown(past, live, scratch.path()).addTo(summary);
        }
    }

    private KeyBreakdown breakdown(Replayed past, @Nullable ClusterConnection cluster, Path scratch)
            throws IOException {
        KubernetesPrefixes prefixes =
                new BackupPrefixes(call.flags(), log).learn(past).survey().prefixes();
        if (cluster != null) {
            try (LiveCluster live = new LiveCluster(cluster);
                    OrderedPairs restored = past.pairs(KeySelection.ALL, scratch)) {
                return KeyBreakdown.of(new LivePairs(live, KeySelection.ALL), restored, prefixes);
            } catch (LiveCluster.Failed e) {
                log.warn("cannot compare with the live cluster: " + e.getMessage());
            }
        }
        try (OrderedPairs restored = past.pairs(KeySelection.ALL, scratch)) {
            return KeyBreakdown.of(null, restored, prefixes);
        }
    }

    private void describe(Restore.Result restored) throws IOException {
        Plan plan = restored.plan();
        Rewrite.Result written = restored.written();
        long compacted = written.facts().compactRevision();
        summary.put("timeline", plan.timeline())
                .moment(plan, restored.revision(), restored.time())
                .put("base", plan.base().path())
                .put("deltas", plan.deltas().size())
                .size("download", plan.storedBytes())
                .size("database", written.facts().sizeBytes())
                .put("keys", written.keys())
                .put("leases", written.leases())
                .put("leasePolicy", call.flags().string("leases"))
                .put("startRevision", restored.startRevision())
                .put("compactRevision", compacted, compacted < 0 ? "none" : Long.toString(compacted));
        summary.texts("members", restored.cluster().peers());
        String clusterId = Long.toHexString(restored.clusterId());
        // A sole member gets a new id each time.
        if (call.flags().bool("dry-run") && restored.cluster().members().size() == 1) {
            summary.forPrograms("clusterId", clusterId);
        } else {
            summary.put("clusterId", clusterId);
        }
        if (!restored.late()) summary.put("planFlags", planFlags(restored));
        summary.texts(
                "oldData", restored.quarantines().stream().map(Path::toString).toList());
    }

    /** The flags that give another member the same data, even after the restored cluster has begun its backups. */
    private String planFlags(Restore.Result restored) {
        String target =
                restored.revision() > restored.plan().revision() ? "--latest" : "--to-revision " + restored.revision();
        if (moment.beforeChangeOf().isEmpty() && moment.target() instanceof Target.Time(Instant time)) {
            target = "--to-time " + time; // leases and users can change while the revision does not
        }
        return "--timeline " + restored.plan().timeline() + " " + target + " --bump-revision " + restored.bump();
    }
}
