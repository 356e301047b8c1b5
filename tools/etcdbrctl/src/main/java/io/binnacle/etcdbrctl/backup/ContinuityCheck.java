package io.binnacle.etcdbrctl.backup;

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
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a cluster continues the history in the store. A <em>stranger</em> is a cluster that neither continues
 * it nor was restored from it. The id alone does not tell, since a recreated cluster gets its old id.
 *
 * <ol>
 *   <li>If a recorded restore explains the cluster's id and revision, the cluster begins a new timeline.
 *   <li>Otherwise it must have the stored id, and must have reached the last stored revision.
 *   <li>Its changes at that revision, read with a watch, must match the stored digest.
 *   <li>After a restore, or if that revision is compacted, {@link #confirm} compares a snapshot with the store.
 *   <li>A stranger is refused, unless an operator has run {@code etcdbrctl accept}.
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
        long end = Math.max(tip.revision(), base == null ? 0 : base.last());
        Fact.Restored restore = tip.restoreOf(live.clusterId(), live.revision());
        if (restore != null && end <= restore.newRevision()) return new Relation.Restored(tip.timeline(), restore);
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
            if (restore != null) return new Relation.Restored(tip.timeline(), restore);
            return new Relation.Gap(tip.timeline(), end, e.revision());
        } catch (DamagedObject e) {
            return new Relation.Begins(tip.timeline(), Log.describe(e), true);
        }
        return new Relation.Continues(tip.timeline(), compacted <= tip.revision() ? tip.revision() : end);
    }

    /** Settles, by the member's snapshot, what {@link #check} had to leave open. */
    Relation confirm(Relation relation, Database snapshot) throws IOException {
        return switch (relation) {
            case Relation.Continues _, Relation.Begins _ -> relation;
            case Relation.Restored(long timeline, Fact.Restored restore) ->
                new AncestryCheck(context, snapshot).contradicts(restore.revision(), id -> id == restore.timeline())
                        ? stranger(timeline, "its keys are not those that were restored for its id")
                        : relation;
            case Relation.Gap gap -> confirm(gap, snapshot);
        };
    }

    private Relation confirm(Relation.Gap gap, Database snapshot) throws IOException {
        // Only a restore that bumps the revision writes a record without a key.
        long bump = snapshot.lastChange(Long.MAX_VALUE, Bytes::isEmpty);
        boolean restored = bump > gap.end();
        if (new AncestryCheck(context, snapshot).contradicts(gap.end(), id -> restored || id == gap.timeline())) {
            return stranger(gap.timeline(), "its keys from before revision " + gap.end() + " are not the stored ones");
        }
        if (!restored) return gap;
        return new Relation.Begins(
                gap.timeline(), "the cluster was restored without a record, and began at revision " + bump, false);
    }

    private boolean lacksKey(Tip tip) throws IOException {
        Item last = tip.delta() != null && tip.delta().last() >= tip.digestRevision() ? tip.delta() : tip.base();
        return last != null
                && !last.keyId().isEmpty()
                && !context.archive().keys().has(last.keyId());
    }

    /** For a cluster that does not continue the timeline. A restore of the past without a bump looks like that. */
    private Relation other(Tip tip, Fact.@Nullable Restored restore, String difference) throws IOException {
        return restore != null ? new Relation.Restored(tip.timeline(), restore) : stranger(tip.timeline(), difference);
    }

    private Relation stranger(long timeline, String difference) throws IOException {
        if (context.archive().profile().accepted() > timeline) {
            return new Relation.Begins(timeline, "another cluster was accepted: " + difference, false);
        }
        throw new IOException("the cluster at " + member.url() + " is not the one that "
                + context.archive().location() + " holds: " + difference
                + ". Check --endpoints and the store's prefix. If the cluster has lost its data, restore it. To back"
                + " it up here as it is, run `etcdbrctl accept --timeline " + (timeline + 1) + "` on this store");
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
