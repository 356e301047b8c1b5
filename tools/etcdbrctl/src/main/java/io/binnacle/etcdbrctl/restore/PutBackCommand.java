package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.Scope;
import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Bytes;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Confirmation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.cluster.ClusterFlags;
import io.binnacle.toolkit.restore.Approval;
import io.binnacle.toolkit.restore.ArchiveHistory;
import io.binnacle.toolkit.restore.DecoderFlags;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.LivePairs;
import io.binnacle.toolkit.restore.Omission;
import io.binnacle.toolkit.restore.PlanReplayer;
import io.binnacle.toolkit.restore.PutBack;
import io.binnacle.toolkit.restore.Remainder;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.RestorePoint;
import io.binnacle.toolkit.restore.Revisions;
import io.binnacle.toolkit.restore.Safeguards;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.time.Instant;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code put-back}: writes a part of the past into the live cluster. */
public final class PutBackCommand {
    private static final String ALLOW_UNUSED = "allow-unused-encryption-key";
    private static final String ALLOW_OTHER = "allow-other-cluster";
    private static final String BEFORE_DELETION = "before-deletion";
    private static final String DELETION = Revisions.DELETION.name();

    private final Invocation call;
    private final FlagValues flags;
    private final Log log;
    private final DiffRows rows;
    private final BackupPrefixes prefixes;
    private final Scope.Shape shape;
    private final RestorePoint moment;
    private final LeasePolicy leases;
    private final Decoder decoder;
    private final @Nullable Revisions namedDeletion;

    private PutBackCommand(Invocation call) throws CommandFailure {
        this.call = call;
        flags = call.flags();
        if (!KeySelection.isGiven(flags) && !flags.given(DELETION)) {
            throw Options.invalid("say what to put back: --etcd-key, --prefix, --namespace or --deletion");
        }
        namedDeletion = Revisions.parse(flags.string(DELETION));
        if (flags.given(DELETION) && namedDeletion == null) {
            throw Options.invalid("--deletion takes revisions, such as 9051-9480");
        }
        boolean hasMoment = RestorePoint.isGiven(flags) || flags.bool(BEFORE_DELETION);
        if (hasMoment && namedDeletion != null)
            throw Options.invalid("--deletion needs no moment: drop the other flag");
        if (!hasMoment && namedDeletion == null) {
            throw Options.invalid(
                    "say from when: --before-deletion, --before-change-of, --to-revision, --to-time or --latest");
        }
        if (!KeySelection.isGiven(flags) && given(Approval.DELETE_NEWER)) {
            throw Options.invalid("--delete-newer needs --etcd-key, --prefix or --namespace");
        }
        if (flags.bool(BEFORE_DELETION) && flags.given("before-change-of")) {
            throw Options.invalid("give only one of --before-deletion and --before-change-of");
        }
        log = Log.of(call);
        rows = DiffRows.of(call);
        prefixes = new BackupPrefixes(flags, log);
        shape = prefixes.keys().shape();
        moment = RestorePoint.read(flags);
        leases = LeasePolicy.read(flags);
        decoder = DecoderFlags.read(flags, prefixes.survey());
    }

    public static Command command() {
        return new Command("put-back", "Write keys of the past into the running cluster")
                .describes("""
                    Shows how a key, range, prefix or Kubernetes namespace differs from a moment of the past, asks,
                    and writes the old values, owners before what they own. A key that changes in the meantime is
                    reported and left alone. A namespace or a deletion gets back only the keys that are missing.
                    Objects that return with their owners wait until kube-controller-manager has stopped.
                    Exits with 1 if a key that you named or that the same request deleted, or a volume, stays lost.\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(ClusterFlags.flags())
                .flags(KeySelection.flags())
                .flags(RestorePoint.flags())
                .flags(LeasePolicy.flags())
                .flags(DiffRows.flags())
                .flags(
                        Flag.bool(BEFORE_DELETION, "undo their last deletion, up to --to-revision or --to-time"),
                        Revisions.DELETION,
                        Flag.bool(ALLOW_OTHER, "write although the backup is of another cluster"),
                        Flag.bool("yes", "write without asking").letter('y'),
                        Approval.ONLY_MISSING.flag(),
                        Approval.OVERWRITE.flag(),
                        Approval.REPLACE_RECREATED.flag(),
                        Approval.WITH_HELD.flag(),
                        Approval.WHILE_CONTROLLERS_RUN.flag(),
                        Flag.bool("dry-run", "only show the differences"),
                        Approval.DELETE_NEWER.flag(),
                        Flag.bool(
                                ALLOW_UNUSED, "write values that are not encrypted as any live value of their kind is"))
                .exactly(0)
                .runs(ArchiveAction.of((call, archive) -> new PutBackCommand(call).run(archive.source())));
    }

    private void run(Archive archive) throws IOException, CommandFailure, InterruptedException {
        PlanReplayer.Mode mode = flags.bool("dry-run") ? PlanReplayer.Mode.LOOK : PlanReplayer.Mode.PINNED;
        try (LiveCluster cluster = new LiveCluster(ClusterFlags.read(call));
                Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call))) {
            long clusterId = cluster.header(prefixes.keys().range().from()).getClusterId();
            Plan end = moment.planTarget(archive.seenBy(clusterId));
            boolean own = checkCluster(archive.catalog(), end.timeline(), clusterId, cluster);
            LiveCluster later = own && reachesPastTheBackups(archive, end, clusterId) ? cluster : null;
            AccidentSearch search = new AccidentSearch(archive, end, later, prefixes, scratch.path(), log);
            CommandResult summary = new CommandResult(call);
            ArchivedDeletion deletion = deletion(search, summary);
            RestorePoint from = deletion == null
                    ? moment
                    : new RestorePoint(new Target.Revision(deletion.revisionBefore()), end.timeline(), Bytes.EMPTY);
            // To delete the newer keys means the whole moment before the deletion.
            ArchivedDeletion undone = given(Approval.DELETE_NEWER) ? null : deletion;
            try (Replayed past = new PlanReplayer(archive, scratch.path(), mode, log)
                            .reach(from, from.equals(moment) ? end : from.planTarget(archive));
                    PutBack writes = new PutBack(safeguards(past, undone), UnaryOperator.identity(), scratch.path())) {
                if (!from.beforeChangeOf().isEmpty()) search.checkLastChange(from.beforeChangeOf(), past);
                compare(cluster, past, undone, writes, scratch);
                checkSelection(past, writes);
                summary.moment(past.plan(), past.revision(), past.time())
                        .put("cluster", Long.toHexString(clusterId))
                        .put("endpoints", cluster.endpoints());
                PutBack.Risks risks = risks(cluster, writes, deletion);
                String unreadable = writes.encryptionDanger(cluster);
                show(writes, risks, unreadable, summary);
                checkEncryption(unreadable);
                if (flags.bool("dry-run")) return;
                if (writes.changes() > 0) {
                    if (!flags.bool("yes")) confirm(clusterId, cluster, writes.changes());
                    writes.awaitControllers(cluster, log::warn);
                    write(cluster, past, writes);
                }
                PutBack.checkWhole(writes.shortfall(), risks.losses());
            }
        }
    }

    private PutBack.Risks risks(LiveCluster cluster, PutBack writes, @Nullable ArchivedDeletion deletion)
            throws IOException, CommandFailure {
        PutBack.Risks risks = writes.risks(cluster, deletion == null ? Remainder.none() : deletion.rest());
        if (!KeySelection.isGiven(flags)) return risks;
        String breadth = prefixes.keys().breadthDanger(decoder.prefixes(), cluster, given(Approval.DELETE_NEWER));
        if (breadth.isEmpty()) return risks;
        return new PutBack.Risks(
                risks.losses(),
                Stream.concat(Stream.of(breadth), risks.warnings().stream()).toList());
    }

    private void compare(
            LiveCluster cluster, Replayed past, @Nullable ArchivedDeletion undone, PutBack writes, Scratch scratch)
            throws IOException, CommandFailure {
        KeySelection keys = undone == null || KeySelection.isGiven(flags)
                ? prefixes.keys()
                : new KeySelection(KeySelection.ALL.range(), undone.keys(), shape);
        try (OrderedPairs old = past.pairs(keys, scratch.path())) {
            writes.compare(
                    new LivePairs(cluster, keys),
                    undone == null ? old : undone.values().apply(old),
                    this::admit);
        } catch (PutBack.Incomplete e) {
            throw new IOException(e.getMessage() + ": use --before-deletion, or an earlier moment", e);
        }
    }

    /** The keys of a deletion were found by the prefixes that were known then, so those stay. */
    private Safeguards safeguards(Replayed past, @Nullable ArchivedDeletion undone) throws IOException {
        if (undone == null) prefixes.learn(past);
        return new Safeguards(decoder, shape, this::given, undone == null ? null : undone.keys());
    }

    /** Here {@code --leases} decides about the keys that had a lease. */
    private boolean given(Approval approval) {
        return approval == Approval.WITH_LEASED || flags.bool(approval.flag().name());
    }

    private boolean admit(Difference write) {
        return !leases.drop() || write.to() == null || write.to().lease() == 0;
    }

    private void show(PutBack writes, PutBack.Risks risks, String unreadable, CommandResult summary)
            throws IOException {
        boolean json = rows.layout() == DiffRows.Layout.JSON;
        if (!json) call.out().line(writes.sentence("brings back"));
        if (!json && !writes.byKind().isEmpty()) call.out().line(writes.byKind());
        call.out().flush();
        if (!writes.replacementDanger().isEmpty()) log.warn(writes.replacementDanger());
        if (!unreadable.isEmpty()) log.warn(unreadable);
        risks.losses().forEach(log::warn);
        risks.warnings().forEach(log::warn);
        writes.each((one, omission) ->
                call.out().line(omission == null ? rows.line(one) : rows.skipped(one.key(), omission.text())));
        if (json) {
            summary.counts(writes::count)
                    .put("newerKept", writes.newerKept())
                    .put("omitted", writes.omitted())
                    .put("shortfall", writes.shortfall())
                    .put("leasedOmitted", writes.omitted(Omission.DECLINED))
                    .put("heldOmitted", writes.omitted(Omission.HELD))
                    .texts("losses", risks.losses())
                    .texts("warnings", risks.warnings());
        }
        summary.print(call.out());
    }

    /** Returns whether the timeline is the cluster's own. One that was restored from this archive is no stranger. */
    private boolean checkCluster(Catalog catalog, long timeline, long liveId, LiveCluster cluster)
            throws CommandFailure {
        long storedId = catalog.facts(Fact.Began.class).stream()
                .filter(began -> began.timeline() == timeline)
                .mapToLong(Fact.Began::clusterId)
                .findFirst()
                .orElse(0);
        boolean descends = catalog.tree().sourceOf(liveId) != 0
                || catalog.restores().stream().anyMatch(restore -> restore.clusterId() == liveId)
                || catalog.timelines().stream()
                        .map(Timeline::origin)
                        .anyMatch(began -> began.clusterId() == liveId && began.parent() != 0);
        if (storedId == liveId || (storedId == 0 && !descends)) return true;
        if (descends) {
            boolean searches =
                    flags.bool(BEFORE_DELETION) || !moment.beforeChangeOf().isEmpty();
            if (!searches || moment.timeline() != 0 || catalog.tree().ofCluster(liveId) != null) return false;
            throw CommandFailure.of(
                    1,
                    ("cluster %x was restored and has no backup yet, so its own changes cannot be searched:"
                                    + " back it up first, or add --timeline %d for a change before the restore")
                            .formatted(liveId, timeline));
        }
        String danger =
                "the backup is of cluster %x, but %s is cluster %x".formatted(storedId, cluster.endpoints(), liveId);
        if (!flags.bool(ALLOW_OTHER) && !flags.bool("dry-run")) {
            throw CommandFailure.of(1, danger + ": check --endpoints and the store, or add --" + ALLOW_OTHER);
        }
        log.warn(danger);
        return false;
    }

    /** Whether the flags allow for an accident after the newest backup, and the cluster is still in that timeline. */
    private boolean reachesPastTheBackups(Archive archive, Plan end, long liveId) throws IOException {
        boolean left = archive.catalog().timelines().stream()
                .anyMatch(one -> one.id() > end.timeline() && one.origin().clusterId() == liveId);
        if (left) return false;
        return moment.target() instanceof Target.Latest
                || (moment.target() instanceof Target.Time(Instant time)
                        && time.isAfter(end.time())
                        && end.revision()
                                == ArchiveHistory.timeline(archive, end.timeline())
                                        .last());
    }

    /** Null if the flags name a moment. */
    private @Nullable ArchivedDeletion deletion(AccidentSearch search, CommandResult summary)
            throws IOException, CommandFailure, InterruptedException {
        if (namedDeletion != null) return search.named(namedDeletion);
        if (!flags.bool(BEFORE_DELETION)) return null;
        String needsItsMoment =
                given(Approval.DELETE_NEWER) ? "--delete-newer" : flags.given("to-time") ? "--to-time" : "";
        return search.last(decoder, needsItsMoment, summary);
    }

    private void checkSelection(Replayed past, PutBack writes) throws IOException, CommandFailure {
        String others = shape == Scope.Shape.NAMESPACE
                ? OtherPrefixes.flagsFor(
                        past, flags.string("namespace"), prefixes.survey().prefixes())
                : "";
        if (writes.foundNothing()) {
            String advice = others.isEmpty() ? "check the name, or choose another moment" : "try " + others;
            if (shape == Scope.Shape.NAMESPACE)
                advice += " (" + prefixes.survey().searched() + ")";
            throw CommandFailure.of(1, "no such key existed at revision " + past.revision() + ": " + advice);
        }
        if (!others.isEmpty()) {
            log.warn("keys under another prefix seem to belong to the namespace and are left out: for them, run this"
                    + " with --to-revision " + past.revision() + " and " + others);
        }
    }

    private void checkEncryption(String danger) throws CommandFailure {
        if (!danger.isEmpty() && !flags.bool(ALLOW_UNUSED)) {
            throw CommandFailure.of(
                    1,
                    danger + ": make sure its EncryptionConfiguration lists the provider, then add --" + ALLOW_UNUSED);
        }
    }

    private void confirm(long clusterId, LiveCluster cluster, long count)
            throws IOException, CommandFailure, InterruptedException {
        String changes = count == 1 ? "this change" : "these " + count + " changes";
        Confirmation.require(call, "Write %s to cluster %x at %s?".formatted(changes, clusterId, cluster.endpoints()));
    }

    private void write(LiveCluster cluster, Replayed past, PutBack writes) throws IOException, CommandFailure {
        PutBack.Ttls ttls = lease -> past.leaseTtl(lease).orElse(leases.defaultTtlSeconds());
        long written;
        try {
            written = writes.write(cluster, ttls, (key, why) -> call.out().line(rows.skipped(key, why)));
        } catch (PutBack.Stopped stopped) {
            throw CommandFailure.of(
                    1,
                    stopped.getMessage() + ". Run the command again for the rest, or undo it with the"
                            + " same connection flags and: binnacle put-back --undo="
                            + Revisions.list(writes.revisions()));
        }
        long skipped = writes.changes() - written;
        new CommandResult(call).put("written", written).put("skipped", skipped).print(call.out());
        if (skipped > 0) {
            throw CommandFailure.of(1, "some keys were skipped: run the command again to see their new state");
        }
    }
}
