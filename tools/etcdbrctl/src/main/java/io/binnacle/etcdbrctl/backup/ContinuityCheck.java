package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Approvals;
import io.binnacle.archive.TimelineStart;
import io.binnacle.archive.catalog.Ambiguity;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.backup.AncestryCheck.Evidence;
import io.binnacle.etcdbrctl.backup.BackupEvent.BaseNeeded;
import io.binnacle.etcdbrctl.backup.Relation.Begins;
import io.binnacle.etcdbrctl.backup.Relation.Continues;
import io.binnacle.etcdbrctl.backup.Relation.Unproven;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.objects.ArchivedObject;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a cluster has to do with the store. The id alone does not tell, since a recreated cluster gets its old id.
 *
 * <ol>
 *   <li>It continues a timeline if it has that id, and the same changes at the last stored revision.
 *   <li>If that revision is compacted, {@link #confirm} compares a snapshot with the store.
 *   <li>A cluster that was restored from the store, or whose timeline another has followed, begins a new timeline.
 *   <li>Any other is a <em>stranger</em>, and is refused unless an operator has accepted it. From then on, a cluster
 *       with its id continues a timeline only if it has the very last stored change.
 * </ol>
 */
record ContinuityCheck(Context context, MemberConnection member, Catalog catalog, long id, long revision) {
    private static final String RESTORED = "the cluster was restored";
    private static final String FORMER = "the cluster may be that of an earlier timeline";

    /** With {@code adopts}, first records what a crashed writer or another program has left for this cluster. */
    static ContinuityCheck of(Context context, MemberConnection member, boolean adopts)
            throws IOException, InterruptedException {
        List<Long> own = adopts ? List.of(0L, member.head().clusterId()) : List.of();
        Catalog catalog = context.archive().adopt(each -> own.contains(each.clusterId()));
        MemberConnection.Head live = member.head(); // last, or another writer could make it seem to have gone back
        return new ContinuityCheck(context, member, catalog, live.clusterId(), live.revision());
    }

    /** Runs the checks that need no snapshot. {@code jump} says how the last watch skipped revisions, if it did. */
    Relation check(String jump) throws IOException, InterruptedException {
        List<Continues> gaps = new ArrayList<>();
        String difference = "its id is %x, not %x".formatted(id, tree().main().clusterId());
        for (Branch branch : candidates()) {
            context.archive().at(branch.number()).requireKeys();
            Tip tip = Check.present(branch.tip());
            try {
                Relation.Proven relation = revision < tip.end() ? null : compare(branch.number(), tip);
                if (relation instanceof Continues own) {
                    if (jump.isEmpty()) return settle(own);
                    return newcomer(own.timeline(), 0, jump).alarming();
                }
                if (relation != null && !tree().get(Setting.REFUSED).contains(id)) {
                    context.settleIn(branch.number());
                    return relation;
                }
                difference = revision < tip.end()
                        ? "it went back from revision " + tip.end() + " to " + revision
                        : "its revision " + tip.end() + " differs from the stored one";
            } catch (WatchFeed.Compacted _) {
                gaps.add(new Continues(branch.number(), tip.timeline(), tip.end()));
            }
        }
        if (!gaps.isEmpty()) return gap(gaps);
        context.archive().at(tree().main().number()).requireKeys();
        if (tree().sourceOf(id) != 0)
            return new Unproven(this, gaps, difference, restored().need());
        if (tree().trunk().tip() == null) return first();
        if (formerEnds().isEmpty()) return stranger(difference);
        return new Unproven(this, gaps, difference, new BaseNeeded(FORMER, false));
    }

    private TimelineTree tree() {
        return catalog.tree();
    }

    /** The branches that the cluster's id fits. A copy has its original's past too, so the furthest comes first. */
    private List<Branch> candidates() {
        List<Long> ids = tree().sourceOf(id) == 0 ? List.of(id, 0L) : List.of(id);
        return tree().branches().stream()
                .filter(each -> each.tip() != null && ids.contains(each.clusterId()) && !tree().hasMoved(each))
                .sorted(Comparator.comparingLong(
                        each -> -Check.present(each.tip()).end()))
                .toList();
    }

    /** Null if the cluster's history is not the branch's. It begins anew there if the store has nothing to compare. */
    private Relation.@Nullable Proven compare(long branch, Tip tip) throws IOException, InterruptedException {
        var own = new TimelineStart.Own(branch);
        if (tip.base() == null)
            return begins(own, 0, 0, "the store has only deltas").alarming();
        long compacted = member.compactRevision();
        if (compacted > tip.end()) throw new WatchFeed.Compacted(compacted);
        TipCheck check = new TipCheck(context, member, tip);
        try {
            long from = compacted <= tip.revision() ? tip.revision() : tip.end();
            if (check.agrees(compacted == tip.end())) return new Continues(branch, tip.timeline(), from);
        } catch (DamagedObject | ArchivedObject e) {
            return begins(own, 0, 0, Log.describe(e)).alarming();
        }
        return context.archive().lacksKeyOf(check.holder()) ? begins(own, 0, 0, "the key has changed") : null;
    }

    /** Has a cluster that continues the chosen branch move to the trunk. */
    private Relation.Proven settle(Continues own) {
        context.settleIn(own.branch());
        if (own.branch() == 0 || own.branch() != tree().get(Setting.CHOSEN_BRANCH)) return own;
        long end = catalog.endOf(own.timeline());
        return begins(new TimelineStart.Takeover(), own.timeline(), end, Fact.Began.MOVED);
    }

    private Begins begins(TimelineStart.Place place, long parent, long shared, String why) {
        return new Begins(new TimelineStart(tree(), place, id, parent, shared, why), new BaseNeeded(why, false));
    }

    private Begins newcomer(long parent, long shared, String why) {
        return begins(TimelineStart.placeFor(tree(), id), parent, shared, why);
    }

    private Begins restored() {
        Fact.Restored record = Tip.restoreOf(catalog.restores(), id, revision);
        long from = record == null ? 0 : record.revision();
        return newcomer(tree().sourceOf(id), from, RESTORED + (from == 0 ? "" : " from revision " + from));
    }

    private Relation gap(List<Continues> gaps) throws IOException, InterruptedException {
        long end = gaps.getFirst().revision();
        context.settleIn(gaps.getFirst().branch());
        String why = "the cluster was compacted at revision " + member.compactRevision() + " while the backup ended at "
                + end + ", so the changes between them are missing";
        String difference = "its keys from before revision " + end + " are not the stored ones";
        return new Unproven(this, gaps, difference, new BaseNeeded(why, true));
    }

    /** The writer of a branch must not fill a trunk that has been emptied. */
    private Relation first() {
        var place = context.archive().branch() == 0 ? new TimelineStart.Own(0) : TimelineStart.placeFor(tree(), id);
        if (!context.admitted().get()) return begins(place, 0, 0, "it is the first in this store");
        return begins(place, 0, 0, "the store has lost its backups; check its mount or its expiry rules")
                .alarming();
    }

    /** The ends of the closed timelines that fit the cluster's id and revision, newest first. */
    private List<Continues> formerEnds() {
        List<Branch> open = tree().open();
        return tree().origins().stream()
                .filter(one -> one.clusterId() == id && open.stream().noneMatch(each -> each.hasHead(one.timeline())))
                .sorted(Comparator.comparingLong(Fact.Began::timeline).reversed())
                .map(one -> new Continues(0, one.timeline(), catalog.endOf(one.timeline())))
                .filter(end -> end.revision() > 0 && end.revision() <= revision)
                .toList();
    }

    /** Settles what {@link #check} left open; null if another writer has begun a timeline for the cluster since. */
    Relation.@Nullable Proven confirm(Unproven open, Database snapshot) throws IOException {
        Catalog since = context.archive().catalog();
        if (since.tree().hasBegun(id, tree().lastBegun() + 1)) return null;
        Relation.Proven relation = new ContinuityCheck(context, member, since, id, revision).descent(open, snapshot);
        if (relation instanceof Begins begins && !begins.need().equals(open.need())) context.report(begins.need());
        return relation;
    }

    private Relation.Proven descent(Unproven open, Database snapshot) throws IOException {
        AncestryCheck ancestry = new AncestryCheck(context, catalog, snapshot);
        boolean refused = tree().get(Setting.REFUSED).contains(id);
        long bump = snapshot.lastChange(Long.MAX_VALUE, Bytes::isEmpty); // only a bump writes a record without a key
        List<Continues> ends = new ArrayList<>(open.gaps());
        ends.addAll(formerEnds());
        for (Continues end : ends) {
            if (bump > end.revision()) continue;
            long own = end.timeline();
            Evidence evidence = ancestry.weigh(end.revision(), one -> one == own);
            if (!evidence.reaches(refused ? Evidence.LAST_CHANGE : Evidence.UNREADABLE)) continue;
            if (!open.gaps().contains(end)) return newcomer(own, end.revision(), Fact.Began.returnOf(own));
            if (evidence != Evidence.UNREADABLE) return settle(end);
            return newcomer(0, 0, "too little of timeline " + own + " can be read to compare the cluster with it");
        }
        if (tree().sourceOf(id) != 0) return restored();
        for (Continues end : ends) {
            if (bump <= end.revision()) continue;
            Evidence evidence = ancestry.weigh(end.revision(), _ -> true);
            if (!evidence.reaches(refused ? Evidence.AGREES : Evidence.UNREADABLE)) break;
            return newcomer(end.timeline(), 0, RESTORED + " without a record, and began at revision " + bump);
        }
        return stranger(open.difference());
    }

    private Begins stranger(String difference) throws IOException {
        if (tree().isNamed(id)) return newcomer(0, 0, "another cluster was accepted: " + difference);
        context.admitted().set(false);
        if (tree().trunk().tip() != null) new Approvals(context.archive()).refuse(id);
        throw new IOException("the cluster at " + member.url() + " is not the one that "
                + context.archive().location()
                + " holds: " + difference + ". Check --endpoints and the store's prefix. If the cluster has lost its"
                + " data, restore it. To back it up here as it is, run `"
                + Ambiguity.accept(tree().lastNumber() + 1, id) + "` on this store");
    }
}
