package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.PackedIndex;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.toolkit.restore.Difference.Kind;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The keys that differ between two moments, by namespace and kind. A key that was written again with the same value, as
 * by an undo, does not differ. Telling so needs both values, and beyond a bound a written key counts as changed.
 */
public record CompareRoute(Source source) {
    private static final int READ_KEYS_MAX = 1000;
    private static final long READ_BYTES_MAX = 16 << 20;

    /** Controllers replace these all day, so they would bury a real loss. */
    private static final Set<String> FLEETING =
            Set.of("events", "leases", "masterleases", "pods", "replicasets", "controllerrevisions", "endpointslices");

    /**
     * Takes {@code from}, {@code to}, {@code namespace} and {@code kind}. With {@code quick} it reads no values. With
     * {@code gone} it counts all keys, but lists only the objects that were {@link #lost}.
     */
    public Contract.Comparison answer(Query query) throws IOException {
        if (query.text("from").isEmpty()) throw Problem.invalid("give \"from\": the revision or time to compare with");
        RevisionView from = source.at(query.text("from"));
        RevisionView to = source.at(query.text("to"));
        BiPredicate<Bytes, Kind> listed = query.flag("gone") ? lost(from.index(), to.index()) : (_, _) -> true;
        Differences differences =
                new Differences(source.decoder(), query.text("namespace"), query.text("kind"), listed);
        Set<Bytes> doubtful = walk(from.keys(KeyRange.ALL), to.keys(KeyRange.ALL), differences);
        Map<Bytes, Bytes> before = query.flag("quick") ? Map.of() : values(from, doubtful);
        Map<Bytes, Bytes> after = query.flag("quick") ? Map.of() : values(to, doubtful);
        for (Bytes key : doubtful) {
            if (!Objects.equals(before.getOrDefault(key, Bytes.EMPTY), after.get(key))) {
                differences.add(key, Kind.CHANGED);
            }
        }
        return differences.between(from, to);
    }

    /** The objects of lasting kinds that were removed, unless their whole namespace was. */
    private BiPredicate<Bytes, Kind> lost(PackedIndex from, PackedIndex to) {
        return (key, change) -> {
            KubernetesKey object = change == Kind.REMOVED ? source.decoder().key(key) : null;
            if (object == null || FLEETING.contains(object.kind())) return false;
            KeyRange namespace = KeyRange.point(source.decoder().prefixes().key("namespaces", "", object.namespace()));
            return from.first(namespace) == null || to.first(namespace) != null;
        };
    }

    /** Returns the keys that were written and kept their size. */
    private static Set<Bytes> walk(Iterator<Stat> first, Iterator<Stat> second, Differences differences) {
        Set<Bytes> doubtful = new HashSet<>();
        long bytes = 0;
        Stat from = next(first);
        Stat to = next(second);
        while (from != null && to != null) {
            int order = from.key().compareTo(to.key());
            if (order < 0) differences.add(from.key(), Kind.REMOVED);
            if (order > 0) differences.add(to.key(), Kind.ADDED);
            if (order == 0 && from.modRevision() != to.modRevision()) {
                boolean alike = from.bytes() == to.bytes() && from.lease() == to.lease();
                if (alike && doubtful.size() < READ_KEYS_MAX && bytes + to.bytes() <= READ_BYTES_MAX) {
                    doubtful.add(to.key());
                    bytes += to.bytes();
                } else {
                    differences.add(to.key(), Kind.CHANGED);
                }
            }
            if (order <= 0) from = next(first);
            if (order >= 0) to = next(second);
        }
        for (; from != null; from = next(first)) differences.add(from.key(), Kind.REMOVED);
        for (; to != null; to = next(second)) differences.add(to.key(), Kind.ADDED);
        return doubtful;
    }

    private static @Nullable Stat next(Iterator<Stat> stats) {
        return stats.hasNext() ? stats.next() : null;
    }

    /** A restored backup has no index of its keys, so one pass is cheaper there than a search for each. */
    private static Map<Bytes, Bytes> values(RevisionView moment, Set<Bytes> keys) throws IOException {
        Map<Bytes, Bytes> values = new HashMap<>();
        if (moment.origin() == Origin.BACKUP && !keys.isEmpty()) {
            moment.each(
                    KeyRange.ALL,
                    keys::contains,
                    pair -> values.put(pair.key().compact(), pair.value().compact()));
            return values;
        }
        for (Bytes key : keys) {
            KeyValue pair = moment.get(key);
            if (pair != null) values.put(key, pair.value().compact());
        }
        return values;
    }
}
