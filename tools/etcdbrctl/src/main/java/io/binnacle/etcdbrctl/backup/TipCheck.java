package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.etcdbrctl.source.MemberConnection;
import io.binnacle.etcdbrctl.source.WatchFeed;
import java.io.IOException;
import java.util.function.Predicate;

/** Compares a cluster's changes at the end of a timeline with the stored ones. */
record TipCheck(Context context, MemberConnection member, Tip tip) {

    /** The object that holds the last revision. */
    Item holder() {
        Item delta = tip.delta();
        return delta != null && delta.last() == tip.end() ? delta : Check.present(tip.base());
    }

    /** {@code compacted} says that the cluster is compacted at that very revision. */
    boolean agrees(boolean compacted) throws IOException, InterruptedException {
        Digest stored = new Digest();
        boolean recorded = tip.digestRevision() == tip.end(); // not for another program's objects
        if (!recorded) AncestryCheck.storedChanges(context, holder(), tip.end(), stored::add);
        Keyring keys = context.archive().keys();
        Predicate<Bytes> matches = recorded ? digest -> keys.matches(tip.digest(), digest) : stored.value()::equals;
        // The first revision and a bumped one have no changes that a watch could send.
        return matches.test(new Digest().value()) || matches.test(liveDigest(tip.end(), compacted));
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
}
