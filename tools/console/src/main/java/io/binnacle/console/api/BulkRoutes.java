package io.binnacle.console.api;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.Scope;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.contract.PlanContract;
import io.binnacle.console.export.KeysJson;
import io.binnacle.console.kubernetes.DiffRoute;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoded;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.restore.KeySelection;
import io.binnacle.toolkit.restore.Remainder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Plans to {@code remove} a prefix, to {@code copy} one {@code to} another, or to {@code import} a file's text. */
public record BulkRoutes(Source source, Plans plans) {
    /** Plans the writes, and keeps the plan until it is confirmed. */
    public PlanContract.UndoPlan plan(Query query) throws IOException {
        return plans.make(draft(query, Bytes.EMPTY), query, "adds", null);
    }

    /** Plans an import of any size. */
    public PlanContract.UndoPlan plan(KeysJson.Contents imported, Query choices) throws IOException {
        return plans.make(importing(imported, Bytes.EMPTY), choices, "adds", null);
    }

    /** What the plan would do to one {@code key}. */
    public Contract.Diff diff(Query query) throws IOException {
        Bytes key = query.key("key");
        Plans.Draft draft = draft(query, key);
        try (OrderedPairs wanted = draft.wanted().get()) {
            KeyValue to = wanted.next();
            return new DiffRoute(source)
                    .between(draft.past().get(key), to != null && to.key().equals(key) ? to : null, query);
        }
    }

    /** Drafts the plan that a query asks for. Of the keys to write, it skips those before {@code first}. */
    private Plans.Draft draft(Query query, Bytes first) throws IOException {
        if (Stream.of("remove", "copy", "import").filter(query::has).count() != 1)
            throw Problem.invalid("give one of remove, copy and import");
        if (query.has("import"))
            return importing(
                    KeysJson.read(new ByteArrayInputStream(query.text("import").getBytes(StandardCharsets.UTF_8))),
                    first);
        RevisionView live = source.at("");
        Bytes target = query.has("remove") ? query.key("remove") : asFolder(query.key("to"), query.key("copy"));
        KeySelection keys = new KeySelection(Keys.under(target), _ -> true, Scope.Shape.RANGE);
        if (query.has("remove")) {
            for (Bytes registry : source.decoder().prefixes().bytes()) {
                for (Bytes name : live.names(Keys.under(target, registry), 1)) checkPlain(name);
            }
            return new Plans.Draft(
                    "delete prefix " + Keys.text(target),
                    keys,
                    true,
                    live,
                    () -> pairs(Map.of()),
                    UnaryOperator.identity());
        }
        Bytes from = query.key("copy");
        KeyRange originals = Keys.under(from, first.startsWith(target) ? moved(first, target, from) : from);
        return new Plans.Draft(
                "copy prefix " + Keys.text(from) + " to " + Keys.text(target),
                keys,
                false,
                live,
                () -> copies(live.pairs(originals, _ -> true), from, target),
                key -> moved(key, target, from));
    }

    /** The copy of a folder is a folder, unless the user has ended its name with other punctuation. */
    private static Bytes asFolder(Bytes target, Bytes from) {
        boolean bare = !Pattern.matches("(?s).*\\p{Punct}", target.toUtf8());
        return bare && Keys.isFolder(from, Bytes.EMPTY) ? target.append(from.at(from.length() - 1)) : target;
    }

    private Plans.Draft importing(KeysJson.Contents file, Bytes first) throws IOException {
        NavigableMap<Bytes, Bytes> all = file.pairs();
        if (all.isEmpty()) throw Problem.invalid("the file has no keys");
        for (Bytes key : all.keySet()) checkPlain(key);
        KeySelection keys = UndoRoutes.selection(all.navigableKeySet());
        return new Plans.Draft(
                "import",
                keys,
                false,
                source.at(""),
                () -> pairs(all.tailMap(first)),
                file.warnings(),
                Remainder.none(),
                List.of(),
                Reversal.NONE,
                UnaryOperator.identity());
    }

    private void checkPlain(Bytes key) throws Problem {
        if (source.decoder().prefixes().covers(key)) {
            throw new Problem(
                    Problem.Kind.FORBIDDEN,
                    Keys.text(key) + " is the API server's: change it with kubectl. In a store without Kubernetes, give"
                            + " another --kubernetes-prefix");
        }
        source.checkVisible(key);
    }

    private OrderedPairs copies(OrderedPairs originals, Bytes from, Bytes to) {
        return new OrderedPairs() {
            @Override
            public @Nullable KeyValue next() throws IOException {
                KeyValue pair = originals.next();
                if (pair == null) return null;
                var copy =
                        new KeyValue(moved(pair.key(), from, to), 0, pair.modRevision(), 1, pair.value(), pair.lease());
                checkPlain(copy.key());
                Decoded original = source.decoder().decode(pair);
                if (!original.isMasked()
                        || original.tree().equals(source.decoder().decode(copy).tree())) return copy;
                throw Problem.invalid(
                        Keys.text(pair.key()) + " would lose its mask under the new name: export and import it");
            }

            @Override
            public void close() throws IOException {
                originals.close();
            }
        };
    }

    private static Bytes moved(Bytes key, Bytes from, Bytes to) {
        Bytes rest = key.slice(from.length(), key.length());
        return Bytes.of(ByteBuffer.allocate(to.length() + rest.length())
                .put(to.asByteBuffer())
                .put(rest.asByteBuffer())
                .array());
    }

    private static OrderedPairs pairs(Map<Bytes, Bytes> sorted) {
        Iterator<KeyValue> pairs = sorted.entrySet().stream()
                .map(one -> new KeyValue(one.getKey(), 0, 0, 1, one.getValue(), 0))
                .iterator();
        return () -> pairs.hasNext() ? pairs.next() : null;
    }
}
