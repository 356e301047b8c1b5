package io.binnacle.etcdbrctl.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.RawText;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.Summary;
import io.binnacle.toolkit.restore.Tally;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts the keys of a restore by kind and by namespace, and how they differ from the live cluster's. */
final class Census {
    /** Further groups are counted as one. */
    private static final int GROUPS_MAX = 20_000;

    private static final int NAME_COLUMNS_MAX = 64;
    private static final String OTHER = "(other)";

    private final String prefix;
    private final boolean compared;
    private final Tally total = new Tally();
    private final Map<String, Tally> kinds = new TreeMap<>();
    private final Map<String, Tally> namespaces = new TreeMap<>();

    private Census(String prefix, boolean compared) {
        this.prefix = prefix;
        this.compared = compared;
    }

    static Census of(OrderedPairs restored, String prefix) throws IOException {
        Census census = new Census(prefix, false);
        for (KeyValue pair; (pair = restored.next()) != null; ) census.count(new Difference(null, pair));
        return census;
    }

    static Census against(OrderedPairs live, OrderedPairs restored, String prefix) throws IOException {
        Census census = new Census(prefix, true);
        Difference.each(live, restored, census::count);
        return census;
    }

    private void count(Difference difference) {
        Difference.Kind kind = difference.kind();
        KubernetesKey key = KubernetesKey.parse(difference.key(), prefix);
        total.count(kind);
        group(kinds, key == null ? OTHER : key.kind()).count(kind);
        if (key != null && !key.namespace().isEmpty()) {
            group(namespaces, key.namespace()).count(kind);
        }
    }

    private static Tally group(Map<String, Tally> groups, String name) {
        boolean fits = groups.size() < GROUPS_MAX || groups.containsKey(name);
        return groups.computeIfAbsent(fits ? name : OTHER, _ -> new Tally());
    }

    void addTo(Summary summary) {
        summary.put("comparedWithLive", compared);
        if (compared) total.addTo(summary);
        addTable(summary, "kind", kinds);
        addTable(summary, "namespace", namespaces);
    }

    private void addTable(Summary summary, String heading, Map<String, Tally> groups) {
        List<Difference.Kind> columns = compared ? Difference.Kind.CHANGES : List.of();
        int width = Stream.concat(Stream.of(heading), groups.keySet().stream().map(Summary::printable))
                .mapToInt(String::length)
                .reduce(0, Math::max);
        String layout = "%-" + Math.min(width, NAME_COLUMNS_MAX) + "s" + "  %8s".repeat(1 + columns.size());
        Stream<String> header =
                Stream.concat(Stream.of(heading, "keys"), columns.stream().map(Difference.Kind::word));
        List<String> lines = new ArrayList<>();
        if (!groups.isEmpty()) lines.add(layout.formatted(header.toArray()).toUpperCase(Locale.ROOT));
        List<JsonObject> rows = new ArrayList<>();
        groups.forEach((name, tally) -> {
            JsonObject row = new JsonObject().put(heading, RawText.shown(name)).put("keys", tally.remaining());
            List<String> cells = new ArrayList<>(List.of(Summary.printable(name), Long.toString(tally.remaining())));
            for (Difference.Kind kind : columns) {
                row.put(kind.word(), tally.of(kind));
                cells.add(Long.toString(tally.of(kind)));
            }
            rows.add(row);
            lines.add(layout.formatted(cells.toArray()));
        });
        summary.list(heading + "s", rows, lines);
    }
}
