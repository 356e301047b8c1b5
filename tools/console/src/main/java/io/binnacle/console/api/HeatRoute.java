package io.binnacle.console.api;

import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The latest changes, counted by prefix and by time. */
public record HeatRoute(Source source) {
    private static final int COLUMNS_MAX = 60;
    private static final int ROWS_MAX = 24;

    public Contract.Heat answer(Query query) throws IOException {
        Bytes prefix = query.prefix("prefix");
        List<Edit> edits = source.edits(1, source.revision(query.text("at"))).stream()
                .filter(edit -> edit.key().startsWith(prefix))
                .toList();
        boolean timed = !edits.isEmpty()
                && edits.stream().allMatch(edit -> edit.timeMillis() != 0)
                && edits.getLast().timeMillis() > edits.getFirst().timeMillis();
        ToLongFunction<Edit> place = timed ? Edit::timeMillis : Edit::revision;
        long first = edits.isEmpty() ? 0 : place.applyAsLong(edits.getFirst());
        long length = edits.isEmpty() ? 0 : place.applyAsLong(edits.getLast()) - first + 1;
        long width = Math.max(1, Math.ceilDiv(length, COLUMNS_MAX));
        int columns = (int) Math.ceilDiv(length, width);

        Map<Bytes, long[]> rows = new LinkedHashMap<>();
        for (Bytes name : busiest(edits, prefix)) rows.put(name, new long[columns]);
        long[] rest = new long[columns];
        long[] lastRevisions = new long[columns];
        int column = 0;
        for (Edit edit : edits) {
            column = Math.clamp((place.applyAsLong(edit) - first) / width, column, columns - 1); // clocks may step
            rows.getOrDefault(row(edit.key(), prefix), rest)[column]++;
            lastRevisions[column] = edit.revision();
        }

        List<Contract.Column> heads = new ArrayList<>();
        long before = edits.isEmpty() ? 0 : edits.getFirst().revision() - 1;
        for (int at = 0; at < columns; at++) {
            long last = Math.max(before, lastRevisions[at]);
            Instant time = timed ? Instant.ofEpochMilli(first + at * width) : source.time(last);
            heads.add(new Contract.Column(Math.min(before + 1, last), last, time));
            before = last;
        }
        List<Contract.Row> listed = new ArrayList<>();
        rows.forEach((name, writes) -> listed.add(new Contract.Row(name, false, boxed(writes))));
        if (Arrays.stream(rest).sum() > 0) listed.add(new Contract.Row(Bytes.EMPTY, true, boxed(rest)));
        return new Contract.Heat(timed ? "time" : "revision", heads, listed);
    }

    private List<Bytes> busiest(List<Edit> edits, Bytes prefix) {
        Map<Bytes, Long> counts = new TreeMap<>();
        for (Edit edit : edits) counts.merge(row(edit.key(), prefix), 1L, Long::sum);
        Largest<Map.Entry<Bytes, Long>> busiest = new Largest<>(ROWS_MAX, Map.Entry::getValue);
        counts.entrySet().forEach(busiest::add);
        return busiest.list().stream().map(Map.Entry::getKey).toList();
    }

    /** The folder below the prefix, but at least a Kubernetes kind, and more than a leading slash. */
    private Bytes row(Bytes key, Bytes prefix) {
        int registry = source.decoder().prefixes().bytes().stream()
                .filter(key::startsWith)
                .mapToInt(Bytes::length)
                .findAny()
                .orElse(1);
        return Keys.child(key, Math.max(prefix.length(), registry));
    }

    private static List<Long> boxed(long[] writes) {
        return Arrays.stream(writes).boxed().toList();
    }
}
