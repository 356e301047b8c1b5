package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.ObjectContract;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.PackedIndex;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Metadata;
import io.binnacle.kubernetes.Node;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.ArrayList;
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
    private static final int ROWS_MAX = 200;
    private static final long READ_BYTES_MAX = 32 << 20;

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
                    kinds.put(prefix, new ObjectContract.Kind(bytes(key.resource()), key.group(), prefix, count));
                if (key.isNamespace()) {
                    namespaces.add(bytes(key.name()));
                } else {
                    next = Range.prefixEnd(bytes(key.kindPrefix()));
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

    /** One page of the objects with a {@code prefix}, or only of the {@code troubled} ones. */
    public ObjectContract.ObjectTable table(Query query) throws IOException {
        Bytes prefix = query.key("prefix");
        KubernetesKey kind = source.decoder().key(prefix);
        if (kind == null) throw Problem.invalid("the prefix must name a kind");
        List<Columns.Column> columns = Columns.of(kind.kind());
        RevisionView moment = source.at(query.text("at"));
        List<ObjectContract.ObjectRow> rows = new ArrayList<>();
        try (OrderedPairs pairs = moment.pairs(Keys.under(prefix, query.prefix("from")), _ -> true)) {
            KeyValue pair = pairs.next();
            for (long read = 0; pair != null && rows.size() < ROWS_MAX && read < READ_BYTES_MAX; pair = pairs.next()) {
                read += pair.key().length() + pair.value().length();
                ObjectContract.ObjectRow row = row(pair, columns);
                if (row.trouble() != null || !query.flag("troubled")) rows.add(row);
            }
            return new ObjectContract.ObjectTable(
                    moment.shown(),
                    columns.stream().map(Columns.Column::title).toList(),
                    rows,
                    pair == null ? null : pair.key().compact());
        }
    }

    private ObjectContract.ObjectRow row(KeyValue pair, List<Columns.Column> columns) {
        KubernetesKey key = Check.present(source.decoder().key(pair.key()));
        Decoded value = source.decoder().decode(pair);
        Node object = value.tree();
        boolean readable = value.metadata() != null && !(object.get("spec") instanceof Node.Text); // not masked
        return new ObjectContract.ObjectRow(
                pair.key().compact(),
                bytes(key.isNamespace() ? "" : key.namespace()),
                bytes(key.name()),
                columns.stream()
                        .map(column -> readable ? PodStep.cut(column.cell().apply(object)) : "")
                        .toList(),
                readable && key.kind().equals("pods") ? PodStatus.trouble(object) : null,
                Metadata.of(object).created(),
                pair.value().length());
    }

    private static Bytes bytes(String part) {
        return Bytes.of(RawText.bytes(part));
    }
}
