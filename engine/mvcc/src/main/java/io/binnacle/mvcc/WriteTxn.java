package io.binnacle.mvcc;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.backend.RevisionKey;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.IndexView;
import io.binnacle.mvcc.index.KeyIndex;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The changes of one entry, all at a single revision, which is consumed only if something changes. The transaction sees
 * its own writes. Readers see none of them until the store's next view, so a large transaction can yield to other work.
 * Apply thread only.
 */
public final class WriteTxn implements ReadState {

    private static final int SUB_MAX = Integer.MAX_VALUE - 8;
    /** A deletion is also large once its keys take this many bytes for each change of a turn, however few they are. */
    private static final long KEY_BYTES_PER_CHANGE = 512;

    private final MvccStore store;
    private final KeyIndex index;
    private final Backend backend;
    private final LeaseBook leases;
    private final StoreLimits limits;
    private final long main;
    private final ArrayList<Event> events = new ArrayList<>(1);
    private final KeyRevision cell = new KeyRevision();
    private @Nullable BackendView before;
    private BackendView.@Nullable RevisionReader values;
    private boolean ended;
    private int visited;
    private long loadedBytes;
    private int ranges;
    private int puts;
    private int deletes;
    private long putBytes;
    private long deletedBytes;

    WriteTxn(MvccStore store, KeyIndex index, Backend backend, LeaseBook leases, long main) {
        this.store = store;
        this.index = index;
        this.backend = backend;
        this.leases = leases;
        this.limits = store.limits();
        this.main = main;
    }

    /** The latest visible revision: the store's until the first change, then the transaction's own. */
    @Override
    public long revision() {
        return events.isEmpty() ? main - 1 : main;
    }

    @Override
    public long compactRevision() {
        return store.compactRevision();
    }

    /** Whether anything was changed so far. */
    public boolean changed() {
        return !events.isEmpty();
    }

    /** The index, including this transaction's writes; valid until the next write. */
    @Override
    public IndexView index() {
        return index.peek();
    }

    /** The encoded {@code KeyValue} of a key, null if the key does not exist. */
    public @Nullable Bytes get(Bytes key) {
        KeyRevision newest = new KeyRevision();
        return index.newest(key, newest) && !newest.tombstone() ? load(newest) : null;
    }

    @Override
    public Bytes load(KeyRevision revision) {
        loadedBytes += revision.length();
        if (revision.main() == main) return events.get(revision.sub()).keyValue();
        if (values == null) {
            before = backend.view();
            values = before.revisions();
        }
        BackendView view = Check.present(before);
        if (!values.isCached(revision.main(), revision.sub())) {
            store.awaitDisk(() -> view.revisions().value(revision.main(), revision.sub()));
        }
        return ViewReads.present(values.value(revision.main(), revision.sub()), revision);
    }

    @Override
    public boolean visited() {
        if (++visited >= limits.turnKeys() || loadedBytes >= limits.turnBytes()) {
            visited = 0;
            loadedBytes = 0;
            store.changedMuch();
        }
        return true;
    }

    /** The last change so far, for a later read at {@link #revision} to see just the present state. */
    int lastSub() {
        return events.isEmpty() ? KeyRevision.ALL_SUBS : events.size() - 1;
    }

    /** Sets a key with the given lease; 0 detaches it from any lease. The lease is not validated. */
    public void put(Bytes key, Bytes value, long lease) {
        boolean exists = index.newest(key, cell) && !cell.tombstone();
        long create = exists ? cell.create() : main;
        long version = exists ? cell.version() + 1 : 1;
        long oldLease = exists && cell.leased() ? KeyValue.lease(load(cell)) : 0;

        int sub = nextSub();
        Bytes record = new KeyValue(key, create, main, version, value, lease).encoded();
        backend.put(Bucket.KEY, RevisionKey.put(main, sub), record);
        index.add(key, cell.put(main, sub, create, version, record.length(), lease != 0));
        events.add(new Event.Stored(true, key, record, create == main));
        puts++;
        putBytes += key.length() + value.length();

        if (oldLease != 0 && oldLease != lease) leases.detach(oldLease, key);
        if (lease != 0) leases.attach(lease, key.compact());
    }

    /** Counts ranges requested in this transaction. */
    void countRanges(int asked) {
        ranges += asked;
    }

    /** Counts a delete requested in this transaction, whether or not it matches any keys. */
    public void countDelete() {
        deletes++;
    }

    /** Deletes a key; false if it does not exist. */
    public boolean delete(Bytes key) {
        if (!index.newest(key, cell) || cell.tombstone()) return false;
        delete(key, cell.leased() ? KeyValue.lease(load(cell)) : 0);
        return true;
    }

    /** Deletes a key that exists and has this lease, or 0 for none. Does not read its value. */
    public void delete(Bytes key, long oldLease) {

        int sub = nextSub();
        events.add(storeTombstone(key, sub));
        index.add(key, cell.tombstone(main, sub));

        if (oldLease != 0) leases.detach(oldLease, key);
    }

    /**
     * A small deletion copies its keys, or each would keep its neighbours or its request in memory. A large one may
     * have been admitted by a member with more memory, so it copies nothing.
     */
    private Event storeTombstone(Bytes key, int sub) {
        Bytes revisionKey = RevisionKey.tombstone(main, sub);
        deletedBytes += key.length();
        if (sub >= limits.turnChanges() || deletedBytes > KEY_BYTES_PER_CHANGE * limits.turnChanges()) {
            Tombstone tombstone = new Tombstone(key);
            backend.putLazily(revisionKey, tombstone);
            return tombstone;
        }
        Bytes record = Tombstone.record(key).encoded();
        backend.put(Bucket.KEY, revisionKey, record);
        return new Event.Stored(false, record.slice(record.length() - key.length(), record.length()), record, false);
    }

    /** Deletes all keys in a range in ascending order and returns how many were deleted. */
    public long deleteRange(KeyRange range) {
        long deleted = 0;
        @Nullable Bytes from = range.from();
        while (from != null) {
            List<Bytes> slice = new ArrayList<>();
            from = slice(new KeyRange(from, range.to()), slice);
            for (Bytes key : slice) delete(key);
            deleted += slice.size();
        }
        return deleted;
    }

    /**
     * Collects the first live keys of a range, since the index must not change under a cursor. Returns the key to
     * resume from, or null if there are no more.
     */
    private @Nullable Bytes slice(KeyRange range, List<Bytes> into) {
        IndexCursor cursor = index().cursor(range, Long.MAX_VALUE);
        while (cursor.next()) {
            Bytes key = cursor.key();
            if (into.size() == limits.turnChanges()) return key;
            into.add(key);
        }
        return null;
    }

    private int nextSub() {
        Check.that(!ended, "write after the transaction ended");
        int sub = events.size();
        Check.that(sub < SUB_MAX, "transaction ran out of sub-revisions");
        if (sub > 0 && sub % limits.turnChanges() == 0) store.changedMuch();
        return sub;
    }

    /** Ends the transaction. The store's revision advances if anything changed. */
    public EventBatch end() {
        Check.that(!ended, "transaction ended twice");
        ended = true;
        if (before != null) before.release();
        store.ended(revision());
        store.counts().ended(ranges, puts, putBytes, deletes);
        return new EventBatch(revision(), Collections.unmodifiableList(events));
    }
}
