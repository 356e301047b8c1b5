package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Profile;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster continues the history in the store. A <em>stranger</em> is a cluster that neither continues
 * it nor was restored from it. The id alone does not tell, since a recreated cluster gets its old id.
 *
 * <ol>
 *   <li>If a recorded restore explains the cluster's id and revision, the cluster begins a new timeline, once
 *       {@link Succession} finds that the old one has ended.
 *   <li>Otherwise it must have the stored id, and must have reached the last stored revision.
 *   <li>Its changes at that revision, read with a watch, must match the stored digest.
 *   <li>After a restore, or if that revision is compacted, {@link #confirm} compares a snapshot with the store.
 *   <li>A stranger is refused, unless an operator has run {@code etcdbrctl accept}.
 *   <li>If it is the original of a restored cluster, the timelines since are marked as in doubt. The store cannot tell
 *       production after a drill from a lost site that has come back, so an operator must choose.
 * </ol>
 */
record ContinuityCheck(Context context, MemberConnection member) {
    /**
     * Runs the checks that need no snapshot. The tip must have been read before this call, or another writer could
     * advance it and make the cluster seem to have gone back.
     */
    Relation check(@Nullable Tip tip) throws IOException, InterruptedException {
        MemberConnection.Head live = member.head();
        if (tip == null && context.admitted().get()) {
            return new Relation.Begins(0, "the store has lost its backups; check its mount or its expiry rules", true);
        }
        if (tip == null) return new Relation.Begins(0, "it is the first in this store", false);
        context.archive().requireKeys();
        Item base = tip.base();
        long end = tip.end();
        Fact.Restored restore = tip.restoreOf(live.clusterId(), live.revision());
        if (restore != null && end <= restore.newRevision()) return restored(tip, restore);
        if (tip.clusterId() != 0 && tip.clusterId() != live.clusterId()) {
            return other(tip, restore, "its id is %x, not %x".formatted(live.clusterId(), tip.clusterId()));
        }
        if (live.revision() < end) {
            return other(tip, restore, "it went back from revision " + end + " to " + live.revision());
        }
        if (base == null) return new Relation.Begins(tip.timeline(), "the store has only deltas", true);
        long compacted = member.compactRevision();
        try {
            if (compacted > end) throw new WatchFeed.Compacted(compacted);
            if (!agree(tip, base, end, compacted == end)) {
                // The digest is blinded with a key, which someone has given up with `accept --other-key`.
                if (lacksKey(tip)) return new Relation.Begins(tip.timeline(), "the key has changed", false);
                return other(tip, restore, "its revision " + end + " differs from the stored one");
            }
        } catch (WatchFeed.Compacted e) {
            if (restore != null) return restored(tip, restore);
            return new Relation.Gap(tip.timeline(), end, e.revision());
        } catch (DamagedObject e) {
            return new Relation.Begins(tip.timeline(), Log.describe(e), true);
        }
        return new Relation.Continues(tip.timeline(), compacted <= tip.revision() ? tip.revision() : end);
    }

    /** Settles, by the member's snapshot, what {@link #check} had to leave open. */
    Relation confirm(Relation relation, Database snapshot) throws IOException, InterruptedException {
        return switch (relation) {
            case Relation.Continues _, Relation.Begins _ -> relation;
            case Relation.Restored(long timeline, Fact.Restored restore) ->
                new AncestryCheck(context, snapshot).contradicts(restore.revision(), id -> id == restore.timeline())
                        ? stranger(timeline, "its keys are not those that were restored for its id", snapshot)
                        : relation;
            case Relation.Displaced(long timeline, String difference) -> stranger(timeline, difference, snapshot);
            case Relation.Gap gap -> confirm(gap, snapshot);
        };
    }

    private Relation confirm(Relation.Gap gap, Database snapshot) throws IOException, InterruptedException {
        long bump = bump(snapshot);
        boolean restored = bump > gap.end();
        if (new AncestryCheck(context, snapshot).contradicts(gap.end(), id -> restored || id == gap.timeline())) {
            return stranger(
                    gap.timeline(),
                    "its keys from before revision " + gap.end() + " are not the stored ones",
                    snapshot);
        }
        if (!restored) return gap;
        new Succession(context, member).awaitEnd(gap.timeline(), Long.toString(bump));
        return new Relation.Begins(
                gap.timeline(), Fact.Began.RESTORED + " without a record, and began at revision " + bump, false);
    }

    /** Only a restore that bumps the revision writes a record without a key. */
    private static long bump(Database snapshot) throws IOException {
        return snapshot.lastChange(Long.MAX_VALUE, Bytes::isEmpty);
    }

    private Relation restored(Tip tip, Fact.Restored restore) throws IOException, InterruptedException {
        // Such a record fits the original too, which must not inherit the refusal of its copy.
        boolean fitsBoth = restore.clusterId() == tip.clusterId() && restore.newRevision() <= tip.end();
        String origin = restore.time().toEpochMilli()
                + (fitsBoth ? "-" + context.source().place() : "");
        new Succession(context, member).awaitEnd(tip.timeline(), origin);
        return new Relation.Restored(tip.timeline(), restore);
    }

    private boolean lacksKey(Tip tip) throws IOException {
        Item last = tip.delta() != null && tip.delta().last() >= tip.digestRevision() ? tip.delta() : tip.base();
        return last != null
                && !last.keyId().isEmpty()
                && !context.archive().keys().has(last.keyId());
    }

    /** For a cluster that does not continue the timeline. A restore of the past without a bump looks like that. */
    private Relation other(Tip tip, Fact.@Nullable Restored restore, String difference)
            throws IOException, InterruptedException {
        return restore != null ? restored(tip, restore) : stranger(tip.timeline(), difference, null);
    }

    private Relation stranger(long timeline, String difference, @Nullable Database snapshot)
            throws IOException, InterruptedException {
        if (context.archive().profile().accepted() > timeline) {
            return new Relation.Begins(timeline, "another cluster was accepted: " + difference, false);
        }
        context.admitted().set(false);
        MemberConnection.Head live = member.head();
        for (Timeline old : displaced(live)) {
            if (snapshot == null) return new Relation.Displaced(timeline, difference);
            if (bump(snapshot) <= old.last()
                    && !new AncestryCheck(context, snapshot).contradicts(old.last(), id -> id == old.id())) {
                context.archive().configure(timeline, profile -> profile.disputing(old.id() + 1));
                break;
            }
        }
        Tip tip = context.archive().tip();
        // With the same id it is most likely the owner itself, emptied.
        if (tip != null && tip.clusterId() != 0 && tip.clusterId() != live.clusterId()) {
            new Succession(context, member).recordRefusal(Long.toHexString(live.clusterId()), tip);
        }
        throw new IOException("the cluster at " + member.url() + " is not the one that "
                + context.archive().location() + " holds: " + difference
                + ". Check --endpoints and the store's prefix. If the cluster has lost its data, restore it. To back"
                + " it up here as it is, as when a copy has taken its place, " + Succession.accept(timeline));
    }

    /** The timelines that fit the cluster's id and revision, and that only unquestioned restores have followed. */
    private List<Timeline> displaced(MemberConnection.Head live) throws IOException {
        Catalog catalog = context.archive().catalog();
        Profile profile = catalog.profile();
        List<Timeline> timelines = catalog.timelines();
        List<Timeline> found = new ArrayList<>();
        for (int at = timelines.size() - 1; at > 0 && profile.stranger() == 0; at--) {
            Timeline old = timelines.get(at - 1);
            if (old.id() < profile.confirmed() || !timelines.get(at).origin().byRestore()) break;
            if (old.origin().clusterId() == live.clusterId() && old.last() <= live.revision()) found.add(old);
        }
        return found;
    }

    private boolean agree(Tip tip, Item base, long revision, boolean compacted)
            throws IOException, InterruptedException {
        Bytes stored = tip.digestRevision() == revision ? null : storedDigest(tip, base, revision);
        // The first revision and a bumped one have no changes that a watch could send.
        if (matches(tip, stored, new Digest().value())) return true;
        return matches(tip, stored, liveDigest(revision, compacted));
    }

    private boolean matches(Tip tip, @Nullable Bytes stored, Bytes digest) throws IOException {
        return stored == null ? context.archive().matches(tip, digest) : stored.equals(digest);
    }

    private Bytes liveDigest(long revision, boolean compacted) throws IOException, InterruptedException {
        Digest digest = new Digest();
        try (WatchFeed changes = member.watch(revision)) {
            for (boolean more = true; more; ) {
                WatchFeed.Response response = changes.next(context.source().callNanos());
                if (response == null) {
                    if (compacted) break; // older servers drop the deletions at the compact revision
                    throw new IOException("etcd at " + member.url() + " did not send revision " + revision);
                }
                more = response.fragment();
                for (Change change : response.changes()) {
                    if (change.revision() > revision) return digest.value();
                    digest.add(change.pair());
                }
            }
        }
        return digest.value();
    }

    /** For objects that another program wrote, whose digest the journal lacks. */
    private Bytes storedDigest(Tip tip, Item base, long revision) throws IOException {
        Item delta = tip.delta();
        Item holder = delta != null && delta.last() == revision ? delta : base;
        Digest digest = new Digest();
        AncestryCheck.storedChanges(context, holder, holder.last(), digest::add);
        return digest.value();
    }
}
