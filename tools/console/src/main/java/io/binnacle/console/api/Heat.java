package io.binnacle.console.api;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.console.web.Route;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** The latest changes, counted by prefix and by time. */
public record Heat(Source source) implements Route.Answer {
    private static final int COLUMNS_MAX = 60;
    private static final int ROWS_MAX = 24;

    @Override
    public String answer(Query query) throws IOException {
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

        JsonWriter json = new JsonWriter(new StringBuilder()).open('{').field("axis", timed ? "time" : "revision");
        json.name("columns").open('[');
        long before = edits.isEmpty() ? 0 : edits.getFirst().revision() - 1;
        for (int at = 0; at < columns; at++) {
            long last = Math.max(before, lastRevisions[at]);
            json.open('{')
                    .field("first", Math.min(before + 1, last))
                    .field("last", last)
                    .field("time", timed ? Instant.ofEpochMilli(first + at * width) : source.time(last))
                    .close('}');
            before = last;
        }
        json.close(']').name("rows").open('[');
        rows.forEach((name, writes) -> write(json, name, false, writes));
        if (Arrays.stream(rest).sum() > 0) write(json, Bytes.EMPTY, true, rest);
        return json.close(']').close('}').toString();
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
        Bytes registry = Bytes.utf8(source.decoder().prefix());
        return Keys.child(key, Math.max(prefix.length(), key.startsWith(registry) ? registry.length() : 1));
    }

    private static void write(JsonWriter json, Bytes name, boolean rest, long[] writes) {
        json.open('{')
                .field("name", Keys.text(name))
                .field("rest", rest)
                .field("writes", Arrays.stream(writes).boxed().toList())
                .close('}');
    }
}
