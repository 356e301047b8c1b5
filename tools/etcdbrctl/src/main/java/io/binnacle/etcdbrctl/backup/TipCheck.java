package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.format.Change;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Compares a cluster's changes at the end of a timeline with the stored ones. */
record TipCheck(Context context, MemberConnection member, Tip tip) {

    /** Whether the key that blinded the digest is gone, as after {@code accept --other-key}. */
    boolean lacksKey() throws IOException {
        Item last = tip.delta() != null && tip.delta().last() >= tip.digestRevision() ? tip.delta() : tip.base();
        return last != null
                && !last.keyId().isEmpty()
                && !context.archive().keys().has(last.keyId());
    }

    /** {@code compacted} says that the cluster is compacted at that very revision. */
    boolean agrees(Item base, boolean compacted) throws IOException, InterruptedException {
        long revision = tip.end();
        Bytes stored = tip.digestRevision() == revision ? null : storedDigest(base, revision);
        // The first revision and a bumped one have no changes that a watch could send.
        if (matches(stored, new Digest().value())) return true;
        return matches(stored, liveDigest(revision, compacted));
    }

    private boolean matches(@Nullable Bytes stored, Bytes digest) throws IOException {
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
    private Bytes storedDigest(Item base, long revision) throws IOException {
        Item delta = tip.delta();
        Item holder = delta != null && delta.last() == revision ? delta : base;
        Digest digest = new Digest();
        AncestryCheck.storedChanges(context, holder, holder.last(), digest::add);
        return digest.value();
    }
}
