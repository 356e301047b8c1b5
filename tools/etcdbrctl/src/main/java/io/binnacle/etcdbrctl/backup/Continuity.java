package io.binnacle.etcdbrctl.backup;

import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Bytes;
import io.binnacle.etcdbrctl.cli.Log;
import io.binnacle.io.GradualShrink;
import io.binnacle.io.SystemDisk;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Finds out whether a member continues the history that the store holds. */
record Continuity(Context context, Member member) {

    /** The tip must have been read before this call, so that the cluster cannot merely seem to be behind. */
    Standing check(@Nullable Tip tip) throws IOException, InterruptedException {
        ResponseHeader live = member.head();
        if (tip == null) return new Standing.Diverged(0, "the store has none", false);
        Item base = tip.base();
        if (base == null) return diverged(tip, "the store has only deltas");
        long end = Math.max(tip.revision(), base.last());
        Fact.Restored restored = tip.restored();
        boolean sameId = restored != null && restored.clusterId() == live.getClusterId();
        if (restored != null
                && sameId
                && end <= restored.newRevision()
                && restored.newRevision() <= live.getRevision()) {
            return new Standing.Diverged(
                    tip.timeline(), "the cluster was restored from revision " + restored.revision(), false);
        }
        if (tip.clusterId() != 0 && tip.clusterId() != live.getClusterId()) {
            return diverged(
                    tip, "the cluster's id changed from %x to %x".formatted(tip.clusterId(), live.getClusterId()));
        }
        if (live.getRevision() < end) {
            return diverged(tip, "the cluster went back from revision " + end + " to " + live.getRevision());
        }
        long compacted = member.compactRevision();
        if (compacted > end) return gap(tip, end, compacted);
        try {
            if (!agree(tip, base, end, compacted == end)) {
                return diverged(tip, "the cluster's revision " + end + " differs from the stored one");
            }
        } catch (Changes.Compacted e) {
            return gap(tip, end, e.revision());
        } catch (DamagedObject e) {
            return diverged(tip, Log.describe(e));
        }
        return new Standing.Continues(tip.timeline(), compacted <= tip.revision() ? tip.revision() : end);
    }

    private static Standing diverged(Tip tip, String reason) {
        return new Standing.Diverged(tip.timeline(), reason, true);
    }

    private static Standing gap(Tip tip, long end, long compacted) {
        return new Standing.Gap(
                tip.timeline(),
                "the cluster was compacted at revision " + compacted + " while the backup ended at " + end
                        + ", so the changes between them are missing");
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
                Changes.Response response = changes.next(context.cluster().callNanos());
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
        Path file = Files.createTempFile(context.scratch(), "stored", ".db");
        try {
            context.archive().reader().readBase(base, file, false, _ -> {});
            try (Database database = Database.open(file)) {
                return Digest.of(database, base.last());
            }
        } finally {
            GradualShrink.delete(new SystemDisk(), file);
        }
    }
}
