package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.etcdbrctl.source.Changes;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.restore.Database;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether a member continues the history that the store holds, and refuses a stranger: a cluster that neither
 * continues it nor was restored from it. An id alone proves nothing: a cluster made anew gets its old one.
 */
record Continuity(Context context, MemberConnection member) {
    /**
     * Judges by what the member tells without a snapshot. The tip must have been read before this call, so that the
     * cluster cannot merely seem to be behind.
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
            if (compacted > end) throw new Changes.Compacted(compacted);
            if (!agree(tip, base, end, compacted == end)) {
                // The digest is blinded with a key, which someone has given up with `accept --other-key`.
                if (lacksKey(tip)) return new Relation.Begins(tip.timeline(), "the key has changed", false);
                return other(tip, restore, "its revision " + end + " differs from the stored one");
            }
        } catch (Changes.Compacted e) {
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
                new Ancestry(context, snapshot).contradicts(restore.revision(), id -> id == restore.timeline())
                        ? stranger(timeline, "its keys are not those that were restored for its id")
                        : relation;
            case Relation.Gap gap -> confirm(gap, snapshot);
        };
    }

    private Relation confirm(Relation.Gap gap, Database snapshot) throws IOException {
        // Only a restore that bumps the revision writes a record without a key.
        long bump = snapshot.lastChange(Long.MAX_VALUE, Bytes::isEmpty);
        boolean restored = bump > gap.end();
        if (new Ancestry(context, snapshot).contradicts(gap.end(), id -> restored || id == gap.timeline())) {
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
        try (Changes changes = member.watch(revision)) {
            for (boolean more = true; more; ) {
                Changes.Response response = changes.next(context.source().callNanos());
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
        if (delta == null || delta.last() != revision) return baseDigest(base);
        Digest digest = new Digest();
        try (DeltaReader reader = context.archive().reader().openDelta(delta)) {
            for (Change change; (change = reader.next()) != null; ) {
                if (change.revision() == revision) digest.add(change.pair());
            }
        }
        return digest.value();
    }

    private Bytes baseDigest(Item base) throws IOException {
        return Ancestry.read(context, base, database -> Digest.of(database, base.last()));
    }
}
