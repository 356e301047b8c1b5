package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.Consents;
import io.binnacle.archive.catalog.Arrival;
import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Doubt;
import io.binnacle.archive.catalog.Lineage;
import io.binnacle.archive.catalog.Opening;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.backup.AncestryCheck.Evidence;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.objects.ArchivedObject;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a cluster has to do with the store. The id alone does not tell, since a recreated cluster gets its old id.
 *
 * <ol>
 *   <li>It continues a timeline if it has that id, and the same changes at the last stored revision.
 *   <li>If that revision is compacted, {@link #confirm} compares a snapshot with the store.
 *   <li>A cluster that was restored from the store, or whose timeline another has followed, begins a new timeline.
 *       {@link Opening} says where.
 *   <li>Any other is a <em>stranger</em>, and is refused unless an operator has accepted it. From then on, a cluster
 *       with its id continues a timeline only if it has the very last stored change.
 * </ol>
 */
record ContinuityCheck(Context context, MemberConnection member) {

    private static final String RESTORED = "the cluster was restored";
    private static final Arrival UNRELATED = new Arrival.Newcomer(0, 0);

    /**
     * Records the objects that a crashed writer or another program has left, where the cluster may go on from them.
     *
     * @return the catalog after that
     */
    Catalog adopt() throws IOException, InterruptedException {
        long id = member.head().clusterId();
        return context.archive()
                .adopt(each -> each.profile().clusterId() == 0 || each.profile().clusterId() == id);
    }

    /**
     * Runs the checks that need no snapshot.
     *
     * @param catalog listed before the member is asked, or another writer could advance a timeline and make the cluster
     *     seem to have gone back
     * @param jump how the last watch skipped revisions, as it does after a bump; empty if it did not
     */
    Relation check(Catalog catalog, String jump) throws IOException, InterruptedException {
        Lineage lineage = catalog.lineage();
        MemberConnection.Head live = member.head();
        long id = live.clusterId();
        List<Relation.Continues> gaps = new ArrayList<>();
        String difference =
                "its id is %x, not %x".formatted(id, lineage.main().profile().clusterId());
        for (Branch branch : candidates(lineage, id)) {
            context.archive().at(branch.number()).requireKeys();
            Tip tip = Check.present(branch.tip());
            try {
                Relation.Proven relation = live.revision() < tip.end() ? null : compare(lineage, id, branch, tip);
                if (relation instanceof Relation.Continues own) {
                    if (jump.isEmpty()) return settle(lineage, id, own);
                    return new Relation.Begins(
                            Opening.of(lineage, id, new Arrival.Newcomer(own.timeline(), 0), jump), true);
                }
                if (relation != null && !lineage.ownership().refused().contains(id)) {
                    context.settleIn(branch.number());
                    return relation;
                }
                difference = live.revision() < tip.end()
                        ? "it went back from revision " + tip.end() + " to " + live.revision()
                        : "its revision " + tip.end() + " differs from the stored one";
            } catch (WatchFeed.Compacted _) {
                gaps.add(new Relation.Continues(branch.number(), tip.timeline(), tip.end()));
            }
        }
        if (!gaps.isEmpty()) return gap(lineage, live, gaps);
        context.archive().at(lineage.main().number()).requireKeys();
        boolean restored = lineage.sourceOf(id) != 0;
        if (lineage.trunk().tip() == null && !restored) return first(lineage, id);
        if (!restored && formerEnds(catalog, live).isEmpty()) return stranger(lineage, id, difference);
        String reason = restored ? RESTORED : "the cluster may be that of an earlier timeline";
        return new Relation.Unproven(live, lineage.lastBegun(), List.of(), difference, reason);
    }

    /** The branches that the cluster's id fits. A copy has its original's past too, so the furthest comes first. */
    private static List<Branch> candidates(Lineage lineage, long id) {
        return lineage.branches().stream()
                .filter(each -> each.tip() != null && !lineage.hasMoved(each))
                .filter(each -> each.profile().clusterId() == id
                        || (each.profile().clusterId() == 0 && lineage.sourceOf(id) == 0))
                .sorted(Comparator.comparingLong(
                        each -> -Check.present(each.tip()).end()))
                .toList();
    }

    /** Null if the cluster's history is not the branch's. It begins anew there if the store has nothing to compare. */
    private Relation.@Nullable Proven compare(Lineage lineage, long id, Branch branch, Tip tip)
            throws IOException, InterruptedException {
        Function<String, Opening> anew =
                reason -> Opening.of(lineage, id, new Arrival.Resumed(branch.number()), reason);
        Item base = tip.base();
        if (base == null) return new Relation.Begins(anew.apply("the store has only deltas"), true);
        long compacted = member.compactRevision();
        if (compacted > tip.end()) throw new WatchFeed.Compacted(compacted);
        TipCheck check = new TipCheck(context, member, tip);
        try {
            if (check.agrees(base, compacted == tip.end())) {
                return new Relation.Continues(
                        branch.number(), tip.timeline(), compacted <= tip.revision() ? tip.revision() : tip.end());
            }
        } catch (DamagedObject | ArchivedObject e) {
            return new Relation.Begins(anew.apply(Log.describe(e)), true);
        }
        return check.lacksKey() ? new Relation.Begins(anew.apply("the key has changed"), false) : null;
    }

    /** Has a cluster that continues the chosen branch move to the trunk. */
    private Relation.Proven settle(Lineage lineage, long id, Relation.Continues own) {
        context.settleIn(own.branch());
        Branch branch = lineage.numbered(own.branch());
        if (branch == null || !lineage.isChosen(branch)) return own;
        Tip tip = Check.present(branch.tip());
        return begins(lineage, id, new Arrival.Moving(tip.timeline(), tip.end()), Fact.Began.MOVED);
    }

    private static Relation.Begins begins(Lineage lineage, long id, Arrival arrival, String reason) {
        return new Relation.Begins(Opening.of(lineage, id, arrival, reason), false);
    }

    private Relation gap(Lineage lineage, MemberConnection.Head live, List<Relation.Continues> gaps)
            throws IOException, InterruptedException {
        Relation.Continues likely = gaps.getFirst();
        context.settleIn(likely.branch());
        return new Relation.Unproven(
                live,
                lineage.lastBegun(),
                List.copyOf(gaps),
                "its keys from before revision " + likely.revision() + " are not the stored ones",
                "the cluster was compacted at revision " + member.compactRevision() + " while the backup ended at "
                        + likely.revision() + ", so the changes between them are missing");
    }

    /** The writer of a branch must not fill a trunk that has been emptied. */
    private Relation first(Lineage lineage, long id) {
        boolean lost = context.admitted().get();
        String reason = lost
                ? "the store has lost its backups; check its mount or its expiry rules"
                : "it is the first in this store";
        Arrival arrival = context.archive().branch() == 0 ? new Arrival.Resumed(0) : UNRELATED;
        return new Relation.Begins(Opening.of(lineage, id, arrival, reason), lost);
    }

    /** The ends of the closed timelines that fit the cluster's id and revision, newest first. */
    private static List<Arrival> formerEnds(Catalog catalog, MemberConnection.Head live) {
        Lineage lineage = catalog.lineage();
        List<Arrival> ends = new ArrayList<>();
        for (Fact.Began origin : lineage.origins().reversed()) {
            long id = origin.timeline();
            if (origin.clusterId() != live.clusterId() || !lineage.openAt(id).isEmpty()) continue;
            Timeline timeline = catalog.timeline(id);
            long end = timeline != null
                    ? timeline.last()
                    : lineage.origins().stream()
                            .filter(child -> child.parent() == id)
                            .mapToLong(Fact.Began::parentRevision)
                            .reduce(0, Math::max);
            if (end > 0 && end <= live.revision()) ends.add(new Arrival.Newcomer(id, end));
        }
        return ends;
    }

    /**
     * Settles, by the member's snapshot, what {@link #check} had to leave open, and reports a reason for the base that
     * is new.
     *
     * @return null if another writer has begun a timeline for the cluster meanwhile
     */
    Relation.@Nullable Proven confirm(Relation.Unproven open, Database snapshot) throws IOException {
        Catalog catalog = context.archive().catalog();
        if (catalog.lineage().hasBegun(open.live().clusterId(), open.lastBegun() + 1)) return null;
        Relation.Proven relation = descent(catalog, open, snapshot);
        if (relation instanceof Relation.Begins begins && !begins.reason().startsWith(open.reason())) {
            context.report(BackupEvent.BaseNeeded.after(begins));
        }
        return relation;
    }

    private Relation.Proven descent(Catalog catalog, Relation.Unproven open, Database snapshot) throws IOException {
        Lineage lineage = catalog.lineage();
        long id = open.live().clusterId();
        boolean refused = lineage.ownership().refused().contains(id);
        Evidence needed = refused ? Evidence.LAST_CHANGE : Evidence.NO_OLD_KEY;
        AncestryCheck ancestry = new AncestryCheck(context, catalog, snapshot);
        long bump = snapshot.lastChange(Long.MAX_VALUE, Bytes::isEmpty); // only a bump writes a record without a key
        List<Arrival> ends = new ArrayList<>();
        long unreadable = 0;
        for (Relation.Continues gap : open.gaps()) {
            ends.add(new Arrival.Newcomer(gap.timeline(), gap.revision()));
            if (bump > gap.revision()) continue;
            Evidence evidence = ancestry.weigh(gap.revision(), one -> one == gap.timeline());
            if (evidence.reaches(needed)) return settle(lineage, id, gap);
            if (evidence == Evidence.UNREADABLE && !refused) unreadable = gap.timeline();
        }
        for (Arrival end : formerEnds(catalog, open.live())) {
            ends.add(end);
            if (bump > end.parentRevision()) continue;
            Evidence evidence = ancestry.weigh(end.parentRevision(), one -> one == end.parent());
            if (evidence.reaches(refused ? needed : Evidence.UNREADABLE)) {
                return begins(lineage, id, end, Fact.Began.returnOf(end.parent()));
            }
        }
        if (lineage.sourceOf(id) != 0) {
            Fact.Restored record =
                    Tip.restoreOf(catalog.restores(), id, open.live().revision());
            long revision = record == null ? 0 : record.revision();
            String reason = RESTORED + (revision == 0 ? "" : " from revision " + revision);
            return begins(lineage, id, new Arrival.Newcomer(lineage.sourceOf(id), revision), reason);
        }
        Arrival bumped = ends.stream()
                .filter(end -> bump > end.parentRevision())
                .findFirst()
                .orElse(null);
        if (bumped != null
                && ancestry.weigh(bumped.parentRevision(), _ -> true)
                        .reaches(refused ? Evidence.AGREES : Evidence.UNREADABLE)) {
            String reason = RESTORED + " without a record, and began at revision " + bump;
            return begins(lineage, id, new Arrival.Newcomer(bumped.parent(), 0), reason);
        }
        if (unreadable == 0) return stranger(lineage, id, open.difference());
        return begins(
                lineage,
                id,
                UNRELATED,
                "too little of timeline " + unreadable + " can be read to compare the cluster with it");
    }

    private Relation.Begins stranger(Lineage lineage, long id, String difference) throws IOException {
        if (lineage.awaits(id)) return begins(lineage, id, UNRELATED, "another cluster was accepted: " + difference);
        context.admitted().set(false);
        if (lineage.trunk().tip() != null) new Consents(context.archive()).refuse(id);
        throw new IOException("the cluster at " + member.url() + " is not the one that "
                + context.archive().location()
                + " holds: " + difference + ". Check --endpoints and the store's prefix. If the cluster has lost its"
                + " data, restore it. To back it up here as it is, run `"
                + Doubt.accept(lineage.lastNumber() + 1, id) + "` on this store");
    }
}
