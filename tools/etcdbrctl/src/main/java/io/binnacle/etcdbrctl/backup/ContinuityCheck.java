package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Consent;
import io.binnacle.archive.catalog.Lineage;
import io.binnacle.archive.catalog.Opening;
import io.binnacle.archive.catalog.Placement;
import io.binnacle.archive.catalog.Position;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what a cluster has to do with the store. The id alone does not tell, since a recreated cluster gets its old id.
 *
 * <ol>
 *   <li>It continues a timeline if it has that id, and the same changes at the last stored revision.
 *   <li>If that revision is compacted, {@link #confirm} compares a snapshot with the store.
 *   <li>A cluster that was restored from the store, or whose timeline another has followed, begins a new timeline.
 *       {@link Placement} says where.
 *   <li>Any other is a <em>stranger</em>, and is refused unless an operator has accepted it.
 * </ol>
 */
record ContinuityCheck(Context context, MemberConnection member) {

    private static final String RESTORED = "the cluster was restored";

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
        Placement placement = placement(lineage, live);
        boolean restored = source(lineage, live) != 0;
        List<Relation.Continues> gaps = new ArrayList<>();
        String difference = "its id is %x, not %x"
                .formatted(live.clusterId(), lineage.main().profile().clusterId());
        for (Branch branch : candidates(lineage, live, restored)) {
            context.archive().at(branch.number()).requireKeys();
            Tip tip = Check.present(branch.tip());
            try {
                Relation.Proven relation = live.revision() < tip.end() ? null : compare(branch, tip, placement);
                if (relation instanceof Relation.Continues && !jump.isEmpty()) {
                    return new Relation.Begins(placement.restored(tip.timeline(), 0, jump), true);
                }
                if (relation != null) return settle(relation, branch, placement);
                difference = live.revision() < tip.end()
                        ? "it went back from revision " + tip.end() + " to " + live.revision()
                        : "its revision " + tip.end() + " differs from the stored one";
            } catch (WatchFeed.Compacted _) {
                gaps.add(new Relation.Continues(branch.number(), tip.timeline(), tip.end()));
            }
        }
        if (!gaps.isEmpty()) return gap(lineage, live, gaps);
        context.archive().at(lineage.main().number()).requireKeys();
        if (lineage.trunk().tip() == null && !restored) return first(lineage, placement);
        if (!restored && formerEnds(catalog, live).isEmpty()) return stranger(lineage, live, difference);
        return new Relation.Unproven(
                live,
                lineage.lastBegun(),
                List.of(),
                difference,
                restored ? RESTORED : "the cluster may be that of an earlier timeline",
                restored);
    }

    private Placement placement(Lineage lineage, MemberConnection.Head live) {
        return new Placement(lineage, live.clusterId(), context.source().place());
    }

    /** The branches that the cluster's id fits. A copy has its original's past too, so the furthest comes first. */
    private static List<Branch> candidates(Lineage lineage, MemberConnection.Head live, boolean restored) {
        return lineage.branches().stream()
                .filter(each -> each.tip() != null && !lineage.hasMoved(each))
                .filter(each -> each.profile().clusterId() == live.clusterId()
                        || (each.profile().clusterId() == 0 && !restored))
                .sorted(Comparator.comparingLong(
                        each -> -Check.present(each.tip()).end()))
                .toList();
    }

    /** Null if the cluster's history is not the branch's. */
    private Relation.@Nullable Proven compare(Branch branch, Tip tip, Placement placement)
            throws IOException, InterruptedException {
        Item base = tip.base();
        if (base == null) return new Relation.Begins(placement.within(branch, "the store has only deltas"), true);
        long compacted = member.compactRevision();
        if (compacted > tip.end()) throw new WatchFeed.Compacted(compacted);
        TipCheck check = new TipCheck(context, member, tip);
        try {
            if (check.agrees(base, compacted == tip.end())) {
                return new Relation.Continues(
                        branch.number(), tip.timeline(), compacted <= tip.revision() ? tip.revision() : tip.end());
            }
        } catch (DamagedObject e) {
            return new Relation.Begins(placement.within(branch, Log.describe(e)), true);
        }
        return check.lacksKey() ? new Relation.Begins(placement.within(branch, "the key has changed"), false) : null;
    }

    /** Has a cluster that continues an accepted branch move to the trunk. */
    private Relation.Proven settle(Relation.Proven relation, Branch branch, Placement placement) {
        context.settleIn(branch.number());
        Opening move = relation instanceof Relation.Continues ? placement.move(branch) : null;
        return move == null ? relation : new Relation.Begins(move, false);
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
                        + likely.revision() + ", so the changes between them are missing",
                false);
    }

    /** The writer of a branch must not fill a trunk that has been emptied. */
    private Relation first(Lineage lineage, Placement placement) {
        boolean lost = context.admitted().get();
        String reason = lost
                ? "the store has lost its backups; check its mount or its expiry rules"
                : "it is the first in this store";
        return new Relation.Begins(
                context.archive().branch() == 0 ? placement.within(lineage.trunk(), reason) : placement.anew(reason),
                lost);
    }

    /** The timeline that the cluster was restored from, by its id or by the record of an earlier release; 0 if none. */
    private static long source(Lineage lineage, MemberConnection.Head live) {
        long marked = lineage.sourceOf(live.clusterId());
        Fact.Restored recorded = recorded(lineage, live);
        return marked != 0 || recorded == null ? marked : recorded.timeline();
    }

    private static Fact.@Nullable Restored recorded(Lineage lineage, MemberConnection.Head live) {
        Tip trunk = lineage.trunk().tip();
        return trunk == null ? null : trunk.restoreOf(live.clusterId(), live.revision());
    }

    /** The ends of the closed timelines that fit the cluster's id and revision, newest first. */
    private static List<Position> formerEnds(Catalog catalog, MemberConnection.Head live) {
        Lineage lineage = catalog.lineage();
        List<Position> ends = new ArrayList<>();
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
            if (end > 0 && end <= live.revision()) ends.add(new Position(id, end));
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
        MemberConnection.Head live = open.live();
        Catalog catalog = context.archive().catalog();
        Lineage lineage = catalog.lineage();
        Placement placement = placement(lineage, live);
        if (lineage.origins().stream()
                .anyMatch(one -> one.timeline() > open.lastBegun() && one.clusterId() == live.clusterId())) {
            return null;
        }
        AncestryCheck ancestry = new AncestryCheck(context, catalog, snapshot);
        long bump = snapshot.lastChange(Long.MAX_VALUE, Bytes::isEmpty); // only a bump writes a record without a key
        List<Position> gaps = open.gaps().stream()
                .map(gap -> new Position(gap.timeline(), gap.revision()))
                .toList();
        Position bumped = null;
        for (Position end :
                Stream.concat(gaps.stream(), formerEnds(catalog, live).stream()).toList()) {
            int gap = gaps.indexOf(end);
            if (bump > end.revision()) {
                if (bumped == null || gap >= 0) bumped = end;
            } else if (!ancestry.contradicts(end.revision(), id -> id == end.timeline())) {
                return announce(
                        gap >= 0
                                ? bridge(open.gaps().get(gap), placement)
                                : new Relation.Begins(placement.returned(end.timeline(), end.revision()), false));
            }
        }
        Opening restored = restored(catalog, live, ancestry);
        if (restored == null && bumped != null && !ancestry.contradicts(bumped.revision(), _ -> true)) {
            restored = placement.restored(
                    bumped.timeline(), 0, RESTORED + " without a record, and began at revision " + bump);
        }
        if (restored == null) return announce(stranger(lineage, live, open.difference()));
        Relation.Begins begins = new Relation.Begins(restored, false);
        return open.restored() ? begins : announce(begins);
    }

    private Relation.Proven bridge(Relation.Continues gap, Placement placement) {
        Branch branch = placement.lineage().numbered(gap.branch());
        return branch == null ? gap : settle(gap, branch, placement);
    }

    private Relation.Proven announce(Relation.Proven relation) {
        if (relation instanceof Relation.Begins begins) context.report(BackupEvent.BaseNeeded.after(begins));
        return relation;
    }

    /** Null unless the cluster's id shows a restore, or a record does and the cluster's keys agree with that. */
    private @Nullable Opening restored(Catalog catalog, MemberConnection.Head live, AncestryCheck ancestry)
            throws IOException {
        Lineage lineage = catalog.lineage();
        long source = source(lineage, live);
        if (source == 0) return null;
        Fact.Restored recorded = Tip.restoreOf(catalog.restores(), live.clusterId(), live.revision());
        long revision = recorded == null ? 0 : recorded.revision();
        if (lineage.sourceOf(live.clusterId()) == 0 && ancestry.contradicts(revision, id -> id == source)) return null;
        return placement(lineage, live)
                .restored(source, revision, RESTORED + (revision == 0 ? "" : " from revision " + revision));
    }

    private Relation.Begins stranger(Lineage lineage, MemberConnection.Head live, String difference)
            throws IOException {
        Opening accepted = placement(lineage, live).stranger("another cluster was accepted: " + difference);
        if (accepted != null) return new Relation.Begins(accepted, false);
        context.admitted().set(false);
        Tip trunk = lineage.trunk().tip();
        if (trunk != null) context.archive().at(0).configure(trunk.timeline(), old -> old.refusing(live.clusterId()));
        throw new IOException("the cluster at " + member.url() + " is not the one that "
                + context.archive().location()
                + " holds: " + difference + ". Check --endpoints and the store's prefix. If the cluster has lost its"
                + " data, restore it. To back it up here as it is, run `"
                + Consent.command(lineage.awaited().timeline(), live.clusterId()) + "` on this store");
    }
}
