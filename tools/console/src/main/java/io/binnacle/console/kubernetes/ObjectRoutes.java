package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.ObjectContract;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.PackedIndex;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Kubernetes' objects by namespace, kind and name. */
public record ObjectRoutes(Source source) {
    private static final int GROUPS_MAX = 50_000;

    /** Skipping values costs a cluster one request for each gap, so a list up to this size is read through. */
    private static final long SMALL_BYTES_MAX = 4 << 20;

    /** All namespaces, and the kinds in the chosen {@code namespace} or in any. It reads no values. */
    public ObjectContract.Kinds kinds(Query query) throws IOException {
        PackedIndex index = source.at(query.text("at")).index();
        String chosen = RawText.of(query.prefix("namespace"));
        Set<Bytes> namespaces = new TreeSet<>();
        Map<Bytes, ObjectContract.Kind> kinds = new TreeMap<>();
        Stat stat = firstObject(index, Bytes.EMPTY);
        for (int groups = 0; stat != null && groups < GROUPS_MAX; groups++) {
            KubernetesKey key = source.decoder().key(stat.key());
            Bytes next = Keys.after(stat.key());
            if (key != null) {
                Bytes prefix = new KubernetesKey(key.prefix(), key.kind(), chosen, "").bytes();
                long count = index.total(Keys.under(prefix)).keys();
                if (count > 0 && (chosen.isEmpty() || !key.isNamespace()))
                    kinds.put(
                            prefix,
                            new ObjectContract.Kind(ObjectList.bytes(key.resource()), key.group(), prefix, count));
                if (key.isNamespace()) {
                    namespaces.add(ObjectList.bytes(key.name()));
                } else {
                    next = Range.prefixEnd(ObjectList.bytes(key.kindPrefix()));
                }
            }
            stat = firstObject(index, next);
        }
        return new ObjectContract.Kinds(
                List.copyOf(namespaces),
                kinds.values().stream()
                        .sorted(Comparator.comparing(ObjectContract.Kind::resource))
                        .toList(),
                stat != null);
    }

    private @Nullable Stat firstObject(PackedIndex index, Bytes from) {
        for (Bytes registry : new TreeSet<>(source.decoder().prefixes().bytes())) {
            KeyRange rest = Keys.under(registry, from);
            Stat stat = rest.isEmpty() ? null : index.first(rest);
            if (stat != null) return stat;
        }
        return null;
    }

    /** One page of an {@link ObjectList}. */
    public ObjectContract.ObjectTable table(Query query) throws IOException {
        ObjectList list = new ObjectList(source.decoder(), query);
        RevisionView moment = source.at(query.text("at"));
        PackedIndex index = query.text("name").isEmpty() ? null : moment.indexIfReady();
        boolean small = index != null && index.total(list.range()).bytes() <= SMALL_BYTES_MAX;
        try (OrderedPairs pairs = moment.pairs(list.range(), key -> small || list.matches(key))) {
            return list.page(moment.shown(), pairs);
        }
    }
}
