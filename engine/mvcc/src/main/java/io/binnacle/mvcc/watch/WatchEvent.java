package io.binnacle.mvcc.watch;

import io.binnacle.api.kv.Event;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** One change, encoded when it is first wanted and then shared by all watchers. For one thread at a time. */
final class WatchEvent {

    final long revision;
    final int sub;
    final boolean put;
    final Bytes key;
    private final boolean create;
    private final Bytes record;
    private @Nullable Bytes plain;
    private @Nullable Bytes withPrevious;

    /**
     * A change.
     *
     * @param sub its place among the changes of the revision
     * @param record the stored record; a deletion's holds the key alone
     * @param create whether a put made the key
     */
    WatchEvent(long revision, int sub, boolean put, Bytes key, Bytes record, boolean create) {
        this.revision = revision;
        this.sub = sub;
        this.put = put;
        this.key = key;
        this.record = record;
        this.create = create;
    }

    /** A change as it is stored. */
    static WatchEvent stored(Bytes revisionKey, Bytes record) {
        long main = RevisionKey.main(revisionKey);
        boolean put = !RevisionKey.isTombstone(revisionKey);
        return new WatchEvent(
                main,
                Math.toIntExact(RevisionKey.sub(revisionKey)),
                put,
                KeyValue.key(record),
                record,
                put && KeyValue.createRevision(record) == main);
    }

    /** Whether a watcher of this flavor hears of it. */
    boolean passes(int flavor) {
        return put ? !Flavor.noPut(flavor) : !Flavor.noDelete(flavor);
    }

    /** Whether the field for a watcher of this flavor is there. */
    boolean isMade(int flavor) {
        return (!Flavor.previous(flavor) || create ? plain : withPrevious) != null;
    }

    /** The event as a field of a response, for a watcher of this flavor. */
    Bytes field(int flavor, PreviousPairs pairs) {
        if (!Flavor.previous(flavor) || create) {
            if (plain == null) plain = new Event(!put, keyValue(), null).encodedField();
            return plain;
        }
        if (withPrevious == null) {
            withPrevious = new Event(!put, keyValue(), pairs.at(key, revision - 1)).encodedField();
        }
        return withPrevious;
    }

    private Bytes keyValue() {
        return put ? record : new KeyValue(key, 0, revision, 0, Bytes.EMPTY, 0).encoded();
    }
}
