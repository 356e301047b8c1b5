package io.binnacle.toolkit.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Item;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.GoQuote;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/** Searches a timeline backwards for a key's last change: in the deltas, and in a base where there are none. */
record LastChange(Archive archive, PlanReplayer replayer, Bytes key) {

    /** The revision of the last change up to a plan's end. */
    long upTo(Plan end) throws IOException {
        Timeline timeline = ArchiveHistory.timeline(archive, end.timeline());
        Deque<Item> deltas = new ArrayDeque<>(timeline.deltas());
        Deque<Item> bases = new ArrayDeque<>(timeline.bases());
        long revision = end.revision(); // the newest that is still to be searched
        while (revision > 1) {
            while (!deltas.isEmpty() && deltas.getLast().first() > revision) deltas.removeLast();
            if (!deltas.isEmpty() && deltas.getLast().last() >= revision) {
                long found = inDelta(deltas.getLast(), revision);
                if (found > 0) return found;
                revision = deltas.getLast().first() - 1;
                continue;
            }
            Item base = null;
            while (!bases.isEmpty() && bases.getLast().last() >= revision) base = bases.removeLast();
            if (base == null) break;
            try (Replayed past = replayer.exactly(archive.plan(new Target.Base(base.path()), end.timeline()))) {
                long compacted = past.database().facts().compactRevision();
                if (compacted > revision) break;
                long found = past.database().lastChange(revision, key::equals);
                if (found > 0) return found;
                revision = Math.max(1, compacted - 1); // an earlier delete has left no record in this base
            }
        }
        throw new IOException("the backup has no change of " + GoQuote.quote(key.toByteArray()) + " after revision "
                + revision + " and up to " + end.revision() + ": check the key and --timeline");
    }

    private long inDelta(Item delta, long revisionMax) throws IOException {
        long found = 0;
        try (DeltaReader reader = archive.reader().openDelta(delta)) {
            for (Change change; (change = reader.next()) != null; ) {
                if (change.revision() <= revisionMax && change.pair().key().equals(key)) found = change.revision();
            }
        }
        return found;
    }
}
