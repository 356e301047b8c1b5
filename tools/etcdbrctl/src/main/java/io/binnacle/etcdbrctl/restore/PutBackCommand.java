package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.Scope;
import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Bytes;
import io.binnacle.command.Command;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import io.binnacle.etcdbrctl.cluster.ClusterFlags;
import io.binnacle.restore.LeaseChanges;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LeasePolicy;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.LivePairs;
import io.binnacle.toolkit.restore.Moment;
import io.binnacle.toolkit.restore.PutBack;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.Replayer;
import io.binnacle.toolkit.restore.RestoreProgress;
import io.binnacle.toolkit.restore.Summary;
import io.binnacle.toolkit.restore.Wording;
import io.binnacle.toolkit.store.ArchiveFlags;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;

/** {@code put-back}: writes a part of the past into the live cluster. */
public final class PutBackCommand {
    private static final String ALLOW_UNUSED = "allow-unused-encryption-key";
    private static final String ALLOW_OTHER = "allow-other-cluster";
    private static final String BEFORE_DELETION = "before-deletion";

    private final Invocation call;
    private final FlagValues flags;
    private final Log log;
    private final Rows rows;
    private final Scope scope;
    private final KeySelection keys;
    private final Moment moment;
    private final LeasePolicy leases;

    private PutBackCommand(Invocation call) throws CommandFailure {
        this.call = call;
        flags = call.flags();
        if (!KeySelection.isGiven(flags)) {
            throw Options.invalid("say what to put back: --etcd-key, --prefix or --namespace");
        }
        if (!Moment.isGiven(flags) && !flags.bool(BEFORE_DELETION)) {
            throw Options.invalid(
                    "say from when: --before-deletion, --before-change-of, --to-revision, --to-time or --latest");
        }
        if (flags.bool(BEFORE_DELETION) && flags.given("before-change-of")) {
            throw Options.invalid("give only one of --before-deletion and --before-change-of");
        }
        log = Log.of(call);
        rows = Rows.of(call);
        keys = KeySelection.read(flags);
        scope = keys.scope(flags);
        moment = Moment.read(flags);
        leases = LeasePolicy.read(flags);
    }

    public static Command command() {
        return new Command("put-back", "Write keys of the past into the running cluster")
                .describes("""
                    Shows how a key, range, prefix or Kubernetes namespace differs from a moment of the past, asks,
                    and writes the old values, owners before what they own. A key that changes in the meantime is
                    reported and left alone.\
                    """)
                .flags(ArchiveFlags.flags())
                .flags(ClusterFlags.flags())
                .flags(KeySelection.flags())
                .flags(Moment.flags())
                .flags(LeasePolicy.flags())
                .flags(Rows.flags())
                .flags(
                        Flag.bool(
                                BEFORE_DELETION,
                                "use the state just before their deletion began, up to --to-revision or --to-time"),
                        Flag.bool(ALLOW_OTHER, "write although the backup is of another cluster"),
                        Flag.bool("yes", "write without asking").letter('y'),
                        Flag.bool("dry-run", "only show the differences"),
                        Flag.bool("delete-newer", "also delete the selected keys that did not exist at that moment"),
                        Flag.bool(ALLOW_UNUSED, "write values whose Kubernetes encryption key no live value uses"))
                .exactly(0)
                .runs(ArchiveAction.of((call, archive) -> new PutBackCommand(call).run(archive.source())));
    }

    private void run(Archive archive) throws IOException, CommandFailure, InterruptedException {
        Replayer.Mode mode = flags.bool("dry-run") ? Replayer.Mode.LOOK : Replayer.Mode.PINNED;
        try (LiveCluster cluster = new LiveCluster(ClusterFlags.read(call));
                Scratch scratch = Scratch.in(ArchiveAction.tempDirectory(call))) {
            Plan end = moment.planTarget(archive);
            long clusterId = cluster.id(keys.range().from());
            checkCluster(archive.catalog(), end.timeline(), clusterId, cluster);
            Summary summary = new Summary(call);
            Moment from = flags.bool(BEFORE_DELETION) ? beforeDeletion(archive, end, scratch.path(), summary) : moment;
            try (Replayed past = new Replayer(archive, scratch.path(), mode, new RestoreProgress(), log::warn)
                            .reach(from, from.equals(moment) ? end : from.planTarget(archive));
                    PutBack writes =
                            new PutBack(scope, flags.bool("delete-newer"), leases.drop(), scratch.path(), log::warn)) {
                try (OrderedPairs old = past.pairs(keys, scratch.path())) {
                    writes.compare(
                            new LivePairs(cluster, keys), old, one -> call.out().line(rows.line(one)));
                } catch (PutBack.Incomplete e) {
                    throw new IOException(e.getMessage() + ": use --before-deletion, or an earlier moment", e);
                }
                checkSelection(past, writes);
                summary.moment(past.plan(), past.revision(), past.time())
                        .put("cluster", Long.toHexString(clusterId))
                        .put("endpoints", cluster.endpoints());
                writes.addTo(summary);
                summary.print(call.out());
                checkEncryption(writes.danger(cluster));
                if (flags.bool("dry-run") || writes.changes() == 0) return;
                if (!flags.bool("yes")) confirm(clusterId, cluster, writes.changes());
                write(cluster, past, writes);
            }
        }
    }

    /** A cluster that was restored from this archive has another id, but is no stranger. */
    private void checkCluster(Catalog catalog, long timeline, long liveId, LiveCluster cluster) throws CommandFailure {
        long storedId = catalog.facts(Fact.Began.class).stream()
                .filter(began -> began.timeline() == timeline)
                .mapToLong(Fact.Began::clusterId)
                .findFirst()
                .orElse(0);
        boolean descends = catalog.restores().stream().anyMatch(restore -> restore.clusterId() == liveId)
                || catalog.timelines().stream()
                        .map(Timeline::origin)
                        .anyMatch(began -> began.clusterId() == liveId && began.parent() != 0);
        if (storedId == 0 || storedId == liveId || descends) return;
        String danger =
                "the backup is of cluster %x, but %s is cluster %x".formatted(storedId, cluster.endpoints(), liveId);
        if (!flags.bool(ALLOW_OTHER) && !flags.bool("dry-run")) {
            throw CommandFailure.of(1, danger + ": check --endpoints and the store, or add --" + ALLOW_OTHER);
        }
        log.warn(danger);
    }

    private Moment beforeDeletion(Archive archive, Plan end, Path scratch, Summary summary) throws IOException {
        Burst deletion = Deletions.find(archive, end, scope, scratch, log);
        summary.put("deletion", Wording.json(deletion), Wording.sentence(deletion));
        return new Moment(new Target.Revision(deletion.revisionBefore()), end.timeline(), Bytes.EMPTY);
    }

    private void checkSelection(Replayed past, PutBack writes) throws IOException, CommandFailure {
        String others = scope.shape() == Scope.Shape.NAMESPACE
                ? OtherPrefixes.flagsFor(past, flags.string("namespace"), scope.kubernetesPrefix())
                : "";
        if (writes.foundNothing()) {
            String advice = others.isEmpty() ? "check the name, or choose another moment" : "try " + others;
            throw CommandFailure.of(1, "no such key existed at revision " + past.revision() + ": " + advice);
        }
        if (!others.isEmpty()) {
            log.warn("keys under another prefix seem to belong to the namespace and are left out: for them, run this"
                    + " with --to-revision " + past.revision() + " and " + others);
        }
        writes.warnOfMarks();
    }

    private void checkEncryption(String danger) throws CommandFailure {
        if (danger.isEmpty()) return;
        if (!flags.bool(ALLOW_UNUSED)) {
            throw CommandFailure.of(
                    1, danger + ": make sure its EncryptionConfiguration lists the key, then add --" + ALLOW_UNUSED);
        }
        log.warn(danger);
    }

    private void confirm(long clusterId, LiveCluster cluster, long count)
            throws IOException, CommandFailure, InterruptedException {
        String changes = count == 1 ? "this change" : "these " + count + " changes";
        if (!Question.ask(call, "Write %s to cluster %x at %s?".formatted(changes, clusterId, cluster.endpoints()))) {
            throw CommandFailure.of(1, "nothing was written: answer yes, or add --yes");
        }
    }

    private void write(LiveCluster cluster, Replayed past, PutBack writes) throws IOException, CommandFailure {
        LeaseChanges known = past.leases(leases);
        PutBack.Ttls ttls = lease -> known.ttl(lease, past.database()).orElse(leases.defaultTtlSeconds());
        long written = writes.write(cluster, ttls, (key, why) -> call.out().line(rows.skipped(key, why)));
        long skipped = writes.changes() - written;
        new Summary(call).put("written", written).put("skipped", skipped).print(call.out());
        if (skipped > 0) {
            throw CommandFailure.of(1, "some keys were skipped: run the command again to see their new state");
        }
    }
}
