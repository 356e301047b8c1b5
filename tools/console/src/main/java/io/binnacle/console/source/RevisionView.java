package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import org.apache.commons.io.function.IOConsumer;
import org.jspecify.annotations.Nullable;

/** The keys at one revision. It belongs to one request. */
public final class RevisionView {
    /** The moment that an answer shows. The time is null if nothing tells it, as etcd keeps no times. */
    public record Shown(long revision, @Nullable Instant time, Origin from) {}

    /** Finds or makes the index. */
    interface Indexer {
        PackedIndex index(long waitNanos) throws IOException;
    }

    private final Store store;
    private final Shown shown;
    private final Indexer indexer;
    private @Nullable PackedIndex index;

    RevisionView(Store store, Shown shown, Indexer indexer) {
        this.store = store;
        this.shown = shown;
        this.indexer = indexer;
    }

    public long revision() {
        return shown.revision;
    }

    public Origin origin() {
        return shown.from;
    }

    public Shown shown() {
        return shown;
    }

    /** The key, or null if it does not exist. */
    public @Nullable KeyValue get(Bytes key) throws IOException {
        // A file finds a key by its revision, or else by reading all later ones.
        PackedIndex known = origin() == Origin.SNAPSHOT ? indexIfReady() : null;
        if (known == null) return store.get(key, revision(), 0);
        Stat stat = known.first(KeyRange.point(key));
        return stat == null ? null : store.get(key, revision(), stat.modRevision());
    }

    /** The matching keys of a range with their values, in order. A cluster is read at a pace. */
    public OrderedPairs pairs(KeyRange range, Predicate<Bytes> keys) throws IOException {
        return store.pairs(revision(), range, keys);
    }

    /** Visits all {@link #pairs}. */
    public void each(KeyRange range, Predicate<Bytes> keys, IOConsumer<KeyValue> visitor) throws IOException {
        try (OrderedPairs pairs = pairs(range, keys)) {
            for (KeyValue pair; (pair = pairs.next()) != null; ) visitor.accept(pair);
        }
    }

    /** The keys of a range without their values, in order. */
    public Iterator<Stat> keys(KeyRange range) throws IOException {
        return index().keys(range);
    }

    public PackedIndex index() throws IOException {
        return index(Source.WAIT_NANOS);
    }

    /** The same, with a wait of the caller's choice before {@link Preparing}. */
    public PackedIndex index(long waitNanos) throws IOException {
        if (index == null) index = indexer.index(waitNanos);
        return index;
    }

    /** The index, unless it is being made or cannot be. */
    public @Nullable PackedIndex indexIfReady() throws IOException {
        try {
            return index(0);
        } catch (Preparing | Problem _) {
            return null;
        }
    }

    /** The first names in a range, without waiting for the index. Only a cluster can tell. */
    public List<Bytes> names(KeyRange range, int countMax) throws IOException {
        Check.that(origin() == Origin.CLUSTER, "only a cluster lists names");
        return ((ClusterStore) store).names(range, revision(), countMax);
    }

    /** The store that holds this revision. It knows leases, users and roles only as they are at its end. */
    public Store store() {
        return store;
    }
}
