package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.RawText;
import io.binnacle.base.text.ReportText;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.Difference;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Counts the keys of a restore by kind and by namespace, and how they differ from the live cluster's. */
final class KeyBreakdown {
    /** Further groups are counted as one. */
    private static final int GROUPS_MAX = 20_000;

    private static final int NAME_COLUMNS_MAX = 64;
    private static final String OTHER = "(other)";

    private final KubernetesPrefixes prefixes;
    private final boolean compared;
    private final Difference.Counts total = new Difference.Counts();
    private final Map<String, Difference.Counts> kinds = new TreeMap<>();
    private final Map<String, Difference.Counts> namespaces = new TreeMap<>();

    private KeyBreakdown(KubernetesPrefixes prefixes, boolean compared) {
        this.prefixes = prefixes;
        this.compared = compared;
    }

    /** Without the live cluster's keys, nothing is compared. */
    static KeyBreakdown of(@Nullable OrderedPairs live, OrderedPairs restored, KubernetesPrefixes prefixes)
            throws IOException {
        KeyBreakdown breakdown = new KeyBreakdown(prefixes, live != null);
        Difference.each(live == null ? () -> null : live, restored, breakdown::count);
        return breakdown;
    }

    private void count(Difference difference) {
        Difference.Kind kind = difference.kind();
        KubernetesKey key = prefixes.parse(difference.key());
        total.count(kind);
        group(kinds, key == null ? OTHER : key.kind()).count(kind);
        if (key != null && !key.namespace().isEmpty()) {
            group(namespaces, key.namespace()).count(kind);
        }
    }

    private static Difference.Counts group(Map<String, Difference.Counts> groups, String name) {
        boolean fits = groups.size() < GROUPS_MAX || groups.containsKey(name);
        return groups.computeIfAbsent(fits ? name : OTHER, _ -> new Difference.Counts());
    }

    void addTo(CommandResult summary) {
        summary.put("comparedWithLive", compared);
        if (compared) summary.counts(total::of);
        addTable(summary, "kind", kinds);
        addTable(summary, "namespace", namespaces);
    }

    private void addTable(CommandResult summary, String heading, Map<String, Difference.Counts> groups) {
        List<Difference.Kind> columns = compared ? Difference.Kind.CHANGES : List.of();
        int width = Stream.concat(Stream.of(heading), groups.keySet().stream().map(Log::printable))
                .mapToInt(String::length)
                .reduce(0, Math::max);
        String layout = "%-" + Math.min(width, NAME_COLUMNS_MAX) + "s" + "  %8s".repeat(1 + columns.size());
        Stream<String> header =
                Stream.concat(Stream.of(heading, "keys"), columns.stream().map(ReportText::of));
        List<String> lines = new ArrayList<>();
        if (!groups.isEmpty()) lines.add(layout.formatted(header.toArray()).toUpperCase(Locale.ROOT));
        List<JsonObject> rows = new ArrayList<>();
        groups.forEach((name, counts) -> {
            JsonObject row = new JsonObject().put(heading, RawText.shown(name)).put("keys", counts.remaining());
            List<String> cells = new ArrayList<>(List.of(Log.printable(name), Long.toString(counts.remaining())));
            for (Difference.Kind kind : columns) {
                row.put(ReportText.of(kind), counts.of(kind));
                cells.add(Long.toString(counts.of(kind)));
            }
            rows.add(row);
            lines.add(layout.formatted(cells.toArray()));
        });
        summary.list(heading + "s", rows, lines);
    }
}
