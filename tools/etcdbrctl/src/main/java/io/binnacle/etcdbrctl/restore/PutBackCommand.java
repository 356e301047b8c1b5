package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.archive.history.Scope;
import io.binnacle.archive.history.WriteOrder;
import io.binnacle.archive.journal.Fact;
import io.binnacle.base.Bytes;
import io.binnacle.base.command.Command;
import io.binnacle.base.command.CommandFailure;
import io.binnacle.base.command.Flag;
import io.binnacle.base.command.FlagValues;
import io.binnacle.base.command.Invocation;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.etcdbrctl.cli.Options;
import io.binnacle.etcdbrctl.cluster.ClusterFlags;
import io.binnacle.etcdbrctl.inspect.ArchiveFlags;
import io.binnacle.etcdbrctl.store.Scratch;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.restore.LeaseChanges;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code put-back}: writes a part of the past into the live cluster. Values always return to the key they had. */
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
    private final EncryptionKeys encryption;
    private final Tally tally = new Tally();
    private long newerKept;
    private long leasedOmitted;
    private long terminating;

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
        encryption = new EncryptionKeys(scope.kubernetesPrefix());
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
                    WriteOrder writes = new WriteOrder(scope.kubernetesPrefix(), scratch.path())) {
                try (OrderedPairs old = past.pairs(keys, scratch.path())) {
                    Difference.each(new LivePairs(cluster, keys), old, difference -> consider(difference, writes));
                }
                checkSelection(past);
                summary.moment(past.plan(), past.revision(), past.time())
                        .put("cluster", Long.toHexString(clusterId))
                        .put("endpoints", cluster.endpoints());
                tally.addTo(summary);
                summary.put("newerKept", newerKept)
                        .put("leasedOmitted", leasedOmitted)
                        .print(call.out());
                checkEncryption(cluster);
                if (flags.bool("dry-run") || tally.changes() == 0) return;
                if (!flags.bool("yes")) confirm(clusterId, cluster);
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

    private void consider(Difference difference, WriteOrder writes) throws IOException {
        checkMarks(difference);
        KeyValue old = difference.to();
        Difference.Kind kind = difference.kind();
        if (kind == Difference.Kind.UNCHANGED) {
            tally.count(kind);
        } else if (old == null && !flags.bool("delete-newer")) {
            newerKept++;
        } else if (old != null && old.lease() != 0 && leases.drop()) {
            leasedOmitted++;
        } else {
            tally.count(kind);
            if (old != null) encryption.need(old);
            call.out().line(rows.line(difference));
            GuardedWrites.spool(difference, writes);
        }
    }

    /** Kubernetes goes on deleting whatever is marked for it. */
    private void checkMarks(Difference difference) throws IOException {
        KubernetesKey object = KubernetesKey.parse(difference.key(), scope.kubernetesPrefix());
        if (object == null) return;
        boolean selected = object.isNamespace() && scope.shape() == Scope.Shape.NAMESPACE;
        String name = "namespace " + Summary.printable(object.namespace());
        if (isTerminating(difference.to())) {
            if (selected) {
                throw new IOException(name + " was already being deleted at that moment, so it is incomplete and"
                        + " Kubernetes would delete it again: use --before-deletion, or an earlier moment");
            }
            if (difference.kind() != Difference.Kind.UNCHANGED) terminating++;
        } else if (object.isNamespace() && difference.to() != null && isTerminating(difference.from())) {
            log.warn(name + " is still being deleted, which may take written keys too: run this again afterwards");
        }
    }

    private static boolean isTerminating(@Nullable KeyValue pair) {
        return pair != null && ObjectMeta.isTerminating(pair.value());
    }

    private void checkSelection(Replayed past) throws IOException, CommandFailure {
        String others = scope.shape() == Scope.Shape.NAMESPACE
                ? OtherPrefixes.flagsFor(past, flags.string("namespace"), scope.kubernetesPrefix())
                : "";
        if (tally.changes() + tally.remaining() + leasedOmitted == 0) {
            String advice = others.isEmpty() ? "check the name, or choose another moment" : "try " + others;
            throw CommandFailure.of(1, "no such key existed at revision " + past.revision() + ": " + advice);
        }
        if (!others.isEmpty()) {
            log.warn("keys under another prefix seem to belong to the namespace and are left out: for them, run this"
                    + " with --to-revision " + past.revision() + " and " + others);
        }
        if (terminating > 0) {
            log.warn("objects that were marked for deletion then, which Kubernetes will delete again: " + terminating);
        }
    }

    private void checkEncryption(LiveCluster cluster) throws IOException, CommandFailure {
        List<String> unused = encryption.unused(cluster);
        if (unused.isEmpty()) return;
        String danger = "no live value is encrypted with " + String.join(" or ", unused)
                + ", so the API server may be unable to read the old ones";
        if (!flags.bool(ALLOW_UNUSED)) {
            throw CommandFailure.of(
                    1, danger + ": make sure its EncryptionConfiguration lists the key, then add --" + ALLOW_UNUSED);
        }
        log.warn(danger);
    }

    private void confirm(long clusterId, LiveCluster cluster) throws IOException, CommandFailure, InterruptedException {
        String changes = tally.changes() == 1 ? "this change" : "these " + tally.changes() + " changes";
        if (!Question.ask(call, "Write %s to cluster %x at %s?".formatted(changes, clusterId, cluster.endpoints()))) {
            throw CommandFailure.of(1, "nothing was written: answer yes, or add --yes");
        }
    }

    private void write(LiveCluster cluster, Replayed past, WriteOrder writes) throws IOException, CommandFailure {
        LeaseChanges known = past.leases(leases);
        GuardedWrites.Ttls ttls = lease -> known.ttl(lease, past.database()).orElse(leases.defaultTtlSeconds());
        long written =
                new GuardedWrites(cluster, ttls, (key, why) -> call.out().line(rows.skipped(key, why))).apply(writes);
        long skipped = tally.changes() - written;
        new Summary(call).put("written", written).put("skipped", skipped).print(call.out());
        if (skipped > 0) {
            throw CommandFailure.of(1, "some keys were skipped: run the command again to see their new state");
        }
    }
}
