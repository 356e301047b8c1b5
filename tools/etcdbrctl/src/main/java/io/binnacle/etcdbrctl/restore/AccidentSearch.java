package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.DeletionSearch;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.command.CommandFailure;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.ArchiveHistory;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.LaterChanges;
import io.binnacle.toolkit.restore.LiveCluster;
import io.binnacle.toolkit.restore.LivePairs;
import io.binnacle.toolkit.restore.Replayed;
import io.binnacle.toolkit.restore.Revisions;
import io.binnacle.toolkit.store.Scratch;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the accident that {@code put-back} is asked to undo: in the backups, and in what the cluster has done since.
 * It fails if in doubt. Not thread-safe.
 */
final class AccidentSearch {
    private static final int NAMED_MAX = 5;

    private final Archive archive;
    private final Plan end;
    private final @Nullable LiveCluster cluster;
    private final BackupPrefixes prefixes;
    private final Path scratch;
    private final Log log;
    private final Timeline timeline;
    private final ChangeLog changes;

    /**
     * Searches back from a plan's end.
     *
     * @param cluster null unless the search includes what the cluster has done after that end
     */
    AccidentSearch(
            Archive archive, Plan end, @Nullable LiveCluster cluster, BackupPrefixes prefixes, Path scratch, Log log)
            throws IOException {
        this.archive = archive;
        this.end = end;
        this.cluster = cluster;
        this.prefixes = prefixes;
        this.scratch = scratch;
        this.log = log;
        timeline = ArchiveHistory.timeline(archive, end.timeline());
        changes = ArchiveHistory.log(archive, timeline, scratch);
    }

    /** The deletion that {@code --deletion} names. */
    ArchivedDeletion named(Revisions revisions) throws IOException, CommandFailure {
        if (revisions.last() > timeline.last()) {
            throw new IOException("the backups end at revision " + timeline.last() + ", so they do not have all of "
                    + revisions + ": run this again after the next backup, or use binnacle put-back --deletion");
        }
        return ArchivedDeletion.read(
                changes, prefixes.learn(archive, timeline, scratch).scope(), revisions);
    }

    /**
     * The deletion that {@code --before-deletion} means.
     *
     * @param ruledOutBy a flag that keeps a deletion after the newest backup from being undone, or empty
     */
    ArchivedDeletion last(Decoder decoder, String ruledOutBy, CommandResult summary)
            throws IOException, CommandFailure, InterruptedException {
        Scope scope = prefixes.learn(archive, timeline, scratch).scope();
        if (cluster == null) return archived(scope, summary);
        KeySelection keys = prefixes.keys();
        LaterChanges later = LaterChanges.read(cluster, keys, end.revision());
        UnseenDeletion unseen = new UnseenDeletion(decoder, scope.shape(), later);
        ArchivedDeletion lost = unseen.isRuledOut() ? null : compare(unseen, cluster, keys);
        if (!later.areKnown()) {
            log.warn("the cluster does not tell its changes after the newest backup (" + Log.printable(later.fault())
                    + "), so no value that was written after " + newest() + " can come back");
        }
        if (lost == null) {
            // A key may have been written anew and deleted again, which would make the last known value an old one.
            List<Burst> known = later.areKnown() ? List.of() : search(scope).candidates();
            if (known.isEmpty()) return archived(scope, summary);
            throw new IOException(
                    "a later deletion cannot be ruled out; to undo one that the backups have, give " + offers(known));
        }
        String what = unseen.count() + (unseen.count() == 1 ? " key" : " keys") + " deleted after the newest backup, "
                + newest();
        String offer = "--to-revision " + end.revision() + " --only-missing for " + what;
        if (scope.shape() != Scope.Shape.KEY) checkRivals(scope, unseen, lost, offer);
        if (!ruledOutBy.isEmpty()) {
            throw new IOException("the backups have not seen the last deletion, so " + ruledOutBy + " cannot be"
                    + " heeded: run this again after the next backup, or use only " + offer);
        }
        if (unseen.skipsUpdate()) {
            log.warn("some keys were updated after the newest backup, to values that cannot be read and may be marks"
                    + " for deletion: they get their earlier values, and binnacle put-back --at has the later ones");
        }
        JsonObject json = new JsonObject().put("change", "deleted").put("count", unseen.count());
        summary.put("deletion", json.put("afterRevision", end.revision()), what);
        return lost;
    }

    private @Nullable ArchivedDeletion compare(UnseenDeletion unseen, LiveCluster live, KeySelection keys)
            throws IOException {
        log.info("comparing the cluster with the newest backup, which may not have seen the deletion");
        try (Scratch directory = Scratch.in(scratch);
                Replayed newest = ArchiveHistory.replay(archive, end, directory.path(), _ -> {}, log::warn);
                OrderedPairs backedUp = newest.pairs(keys, directory.path())) {
            return unseen.compare(new LivePairs(live, keys), backedUp, end.revision());
        }
    }

    /** Fails if a deletion that the backups have may be meant as well. One whose keys were all lost again is not. */
    private void checkRivals(Scope scope, UnseenDeletion unseen, ArchivedDeletion lost, String offer)
            throws IOException {
        List<Burst> earlier = search(scope).candidates();
        for (Burst one : earlier) {
            if (DeletionSearch.rivalsUnseen(one, end.time(), unseen.count(), unseen.takesNamespace())
                    && deletes(
                            ArchivedDeletion.revisions(one), scope, lost.keys().negate())) {
                throw several(offers(earlier) + "; " + offer);
            }
        }
        if (!earlier.isEmpty()) log.warn("there are other deletions: " + offers(earlier));
    }

    private boolean deletes(Revisions revisions, Scope scope, Predicate<Bytes> keys) throws IOException {
        AtomicBoolean found = new AtomicBoolean();
        changes.edits(revisions.first(), revisions.last(), scope, edit -> {
            if (edit.kind() == ChangeLogEntry.Kind.DELETED
                    && keys.test(edit.pair().key())) found.set(true);
        });
        return found.get();
    }

    /**
     * Fails if {@code --before-change-of} has found an older change than the key's last. That does not matter if the
     * key is already as it was then, as when the command is run again.
     */
    void checkLastChange(Bytes key, Replayed past) throws IOException, CommandFailure, InterruptedException {
        if (cluster == null) return;
        KeySelection only = new KeySelection(KeyRange.point(key), _ -> true, Scope.Shape.KEY);
        KeyValue live = cluster.get(key);
        try (OrderedPairs pairs = past.pairs(only, scratch)) {
            KeyValue then = pairs.next();
            if (live == null ? then == null : new Difference(live, then).kind() == Difference.Kind.UNCHANGED) return;
        }
        Revisions found = new Revisions(past.revision() + 1, past.revision() + 1);
        boolean isLast = live != null
                ? live.modRevision() <= end.revision()
                : deletes(found, only.scope(prefixes.survey().prefixes()), _ -> true)
                        && LaterChanges.read(cluster, only, end.revision())
                                .changes()
                                .isEmpty();
        if (isLast) return;
        throw new IOException("the key of --before-change-of has changed after the newest backup, " + newest()
                + ": for that backup's values, give --to-revision " + end.revision() + " instead; for the change of"
                + " revision " + found + ", give both flags");
    }

    private ArchivedDeletion archived(Scope scope, CommandResult summary) throws IOException {
        DeletionSearch.Result found = search(scope);
        List<Burst> candidates = found.candidates();
        ChangeLogEntry.Gap gap = found.gap();
        if (candidates.isEmpty()) {
            throw new IOException("timeline " + end.timeline() + " has no deletion of these keys up to " + newest()
                    + (gap == null ? "" : " (" + HistoryText.sentence(gap) + ")")
                    + ": check the name"
                    + (scope.shape() == Scope.Shape.NAMESPACE
                            ? " (" + prefixes.survey().searched() + ")"
                            : "") + " and --timeline, or name a moment instead of --before-deletion");
        }
        if (candidates.size() > 1) throw several(offers(candidates));
        Burst deletion = candidates.getFirst();
        if (!found.lesser().isEmpty()) log.warn("there are other deletions: " + offers(found.lesser()));
        if (gap != null && gap.last() >= deletion.revisionBefore()) log.warn(HistoryText.sentence(gap));
        if (!deletion.first().dated()
                && scope.shape() != Scope.Shape.KEY
                && deletion.group().type() != Burst.Type.WHOLE_NAMESPACE) {
            log.warn("these changes have no times, so only their order tells where the deletion began");
        }
        summary.put("deletion", HistoryText.json(deletion), HistoryText.sentence(deletion));
        return ArchivedDeletion.of(changes, scope, deletion);
    }

    private DeletionSearch.Result search(Scope scope) throws IOException {
        return DeletionSearch.find(
                changes,
                scope,
                end.revision(),
                end.time(),
                since -> log.info("looking for the deletion before " + HistoryText.time(since) + " too"));
    }

    private String newest() {
        return "revision " + end.revision() + " of " + HistoryText.time(end.time());
    }

    private static IOException several(String offers) {
        return new IOException("several deletions may be meant, so choose one instead of --before-deletion: " + offers
                + "; log --deletions lists all that the backups have");
    }

    private static String offers(List<Burst> deletions) {
        int older = Math.max(0, deletions.size() - NAMED_MAX);
        return deletions.stream()
                        .skip(older)
                        .map(one ->
                                "--deletion " + ArchivedDeletion.revisions(one) + " for " + HistoryText.sentence(one))
                        .collect(Collectors.joining("; "))
                + (older == 0 ? "" : "; and " + older + " older ones");
    }
}
