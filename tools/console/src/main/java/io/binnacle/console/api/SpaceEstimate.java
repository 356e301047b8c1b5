package io.binnacle.console.api;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Stat;
import io.binnacle.console.source.Store;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Estimates the old values that a store holds from before the latest changes: a key's earlier versions times its size,
 * scaled down to the room that the file has for them. Confined to one request.
 */
final class SpaceEstimate {
    /** The keys that the latest changes touched, as they were before. */
    private final Map<Bytes, Stat> earlier = new HashMap<>();

    private final long oldest;
    private final double scale;
    private final Contract.@Nullable FileParts parts;

    SpaceEstimate(RevisionView moment, List<Edit> history) throws IOException {
        // The cluster holds no history of a moment that only the backups have.
        oldest = moment.origin() == Origin.BACKUP
                ? moment.revision()
                : moment.store().oldest();
        for (Edit edit : history) earlier.putIfAbsent(edit.key(), Check.present(edit.before()));
        long guessed = 0;
        for (Iterator<Stat> keys = moment.keys(KeyRange.ALL); keys.hasNext(); ) guessed += guess(keys.next());
        long live = moment.index().total(KeyRange.ALL).bytes();
        long seen = history.stream().mapToLong(SpaceEstimate::seenBytes).sum();
        Store.FileSize file = moment.store().size();
        long room = file == null ? guessed : Math.max(0, file.inUseBytes() - live - seen);
        long unseen = Math.min(guessed, room);
        scale = (double) unseen / Math.max(1, guessed);
        parts = file == null || moment.origin() != Origin.CLUSTER
                ? null
                : new Contract.FileParts(live, seen, unseen, room - unseen, file.bytes() - file.inUseBytes());
    }

    /** What a change has turned into history: the value before it, and a deletion's tombstone. */
    static long seenBytes(Edit edit) {
        return Check.present(edit.before()).bytes()
                + (edit.after().exists() ? 0L : edit.key().length());
    }

    long unseenBytes(Stat live) {
        return (long) (scale * guess(live));
    }

    private long guess(Stat live) {
        Stat then = earlier.getOrDefault(live.key(), live);
        return Math.max(0, Math.min(then.version() - 1, then.modRevision() - oldest)) * then.bytes();
    }

    /** Null unless a member tells how much of its file is free. */
    Contract.@Nullable FileParts parts() {
        return parts;
    }
}
