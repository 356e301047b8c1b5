package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.ObjectContract.ObjectRow;
import io.binnacle.console.contract.ObjectContract.ObjectTable;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView.Shown;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Metadata;
import io.binnacle.kubernetes.Node;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The objects that a request asks for, filtered and sorted. Immutable.
 *
 * <p>Each row has a position: its key, after the rank of its cell if the list is sorted by a column. A page begins
 * at a position, so objects that come and go do not shift it. Sorting reads the whole list, but holds only one page.
 */
final class ObjectList {
    private static final String BY_KEY = "key";
    private static final int ROWS_MAX = 200;
    private static final long PAGE_BYTES_MAX = 32 << 20;
    private static final long SORT_BYTES_MAX = 128 << 20;
    private static final long READ_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /** A position must fit into an address. */
    private static final int RANK_CHARS_MAX = 256;

    private final Decoder decoder;
    private final Bytes prefix;
    private final List<Columns.Column> columns;
    private final List<String> titles;
    private final String name;
    private final boolean troubled;
    private final String sort;
    private final boolean sorted;
    private final Comparator<Bytes> order;
    private final Bytes from;

    ObjectList(Decoder decoder, Query query) throws Problem {
        this.decoder = decoder;
        prefix = query.key("prefix");
        KubernetesKey kind = decoder.key(prefix);
        if (kind == null) throw Problem.invalid("the prefix must name a kind");
        columns = Columns.of(kind.kind());
        titles = columns.stream().map(Columns.Column::title).toList();
        name = query.text("name").toLowerCase(Locale.ROOT);
        troubled = query.flag("troubled");
        Stream<String> common = Stream.of(BY_KEY, "Namespace", "Name", "Age", "Size");
        sort = query.word("sort", Stream.concat(common, titles.stream()).toArray(String[]::new));
        sorted = !sort.equals(BY_KEY);
        order = sorted && query.flag("descending") ? Comparator.reverseOrder() : Comparator.naturalOrder();
        from = query.prefix("from");
    }

    /** The keys that the page may come from. */
    KeyRange range() {
        return sorted ? Keys.under(prefix) : Keys.under(prefix, from);
    }

    boolean matches(Bytes key) {
        KubernetesKey object = decoder.key(key);
        return object != null && object.name().toLowerCase(Locale.ROOT).contains(name);
    }

    /** Takes the pairs of the {@link #range}. */
    ObjectTable page(Shown shown, OrderedPairs pairs) throws IOException {
        TreeMap<Bytes, ObjectRow> rows = new TreeMap<>(order);
        KeyValue pair = pairs.next();
        long began = System.nanoTime();
        long readBytes = 0;
        for (; pair != null && System.nanoTime() - began < READ_NANOS_MAX; pair = pairs.next()) {
            if (sorted ? readBytes >= SORT_BYTES_MAX : (readBytes >= PAGE_BYTES_MAX || rows.size() > ROWS_MAX)) break;
            readBytes += pair.key().length() + pair.value().length();
            if (!matches(pair.key())) continue;
            ObjectRow row = row(pair);
            if (troubled && row.trouble() == null) continue;
            Bytes position = sorted ? position(row) : row.key();
            if (from.isEmpty() || order.compare(position, from) >= 0) rows.put(position, row);
            if (rows.size() > ROWS_MAX + 1) rows.pollLastEntry();
        }
        Bytes unread = pair == null ? null : pair.key().compact();
        Bytes next = rows.size() > ROWS_MAX ? rows.pollLastEntry().getKey() : sorted ? null : unread;
        return new ObjectTable(shown, titles, List.copyOf(rows.values()), next, sorted ? unread : null, readBytes);
    }

    private Bytes position(ObjectRow row) {
        int column = titles.indexOf(sort);
        String rank = switch (sort) {
            case "Namespace" -> RawText.of(row.namespace());
            case "Name" -> RawText.of(row.name());
            case "Age" -> Ranks.ofAge(row.created());
            case "Size" -> Ranks.ofNumber(row.bytes());
            default -> columns.get(column).rank().apply(row.cells().get(column));
        };
        return bytes(rank.substring(0, Math.min(rank.length(), RANK_CHARS_MAX)) + '\0' + RawText.of(row.key()));
    }

    private ObjectRow row(KeyValue pair) {
        KubernetesKey key = Check.present(decoder.key(pair.key()));
        Decoded value = decoder.decode(pair);
        Node object = value.tree();
        boolean readable = value.metadata() != null && !(object.get("spec") instanceof Node.Text); // not masked
        return new ObjectRow(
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

    static Bytes bytes(String part) {
        return Bytes.of(RawText.bytes(part));
    }
}
