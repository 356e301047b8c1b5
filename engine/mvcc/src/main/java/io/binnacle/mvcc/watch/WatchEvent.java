package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.Event;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** One change, built on first use and then shared by all watchers. Use from one thread at a time. */
final class WatchEvent {

    final long revision;
    final int sub;
    final boolean put;
    final Bytes key;
    private final boolean create;
    private final Bytes record;
    private @Nullable Event plain;
    private @Nullable Event withPrevious;

    /**
     * Creates an event.
     *
     * @param sub its position among the revision's changes
     * @param record the stored record; for a deletion it contains only the key
     * @param create whether a put created the key
     */
    WatchEvent(long revision, int sub, boolean put, Bytes key, Bytes record, boolean create) {
        this.revision = revision;
        this.sub = sub;
        this.put = put;
        this.key = key;
        this.record = record;
        this.create = create;
    }

    /** Creates an event from a stored record. */
    static WatchEvent stored(Bytes revisionKey, Bytes record) {
        long main = RevisionKey.main(revisionKey);
        boolean put = !RevisionKey.isTombstone(revisionKey);
        return new WatchEvent(
                main,
                RevisionKey.indexedSub(revisionKey),
                put,
                KeyValue.key(record),
                record,
                put && KeyValue.createRevision(record) == main);
    }

    /** Whether a watcher of this flavor receives the event. */
    boolean passes(int flavor) {
        return put ? !Flavor.noPut(flavor) : !Flavor.noDelete(flavor);
    }

    /** Whether the field for this flavor has already been made. */
    boolean isMade(int flavor) {
        return (!Flavor.previous(flavor) || create ? plain : withPrevious) != null;
    }

    /** Whether {@link #field} needs a previous pair that is not in memory. */
    boolean waitsForDisk(int flavor, PreviousPairs pairs) {
        return Flavor.previous(flavor) && !create && withPrevious == null && pairs.isCold(key, revision - 1);
    }

    /** The event as a field of a response, for a watcher of this flavor. It copies no pair. */
    Event field(int flavor, PreviousPairs pairs) {
        if (!Flavor.previous(flavor) || create) {
            if (plain == null) plain = new Event(!put, keyValue(), null);
            return plain;
        }
        if (withPrevious == null) withPrevious = new Event(!put, keyValue(), pairs.at(key, revision - 1));
        return withPrevious;
    }

    private Bytes keyValue() {
        return put ? record : new KeyValue(key, 0, revision, 0, Bytes.EMPTY, 0).encoded();
    }
}
