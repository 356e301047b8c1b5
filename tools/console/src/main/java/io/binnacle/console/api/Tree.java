package io.binnacle.console.api;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.console.source.KeyIndex;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Moment;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.Preparing;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.console.web.Route;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One page of a folder. */
public record Tree(Source source) implements Route.Answer {
    static final int PAGE = 200;
    static final int PAGE_MAX = 1_000;

    /** Until the index is there, the cluster is asked for the names. */
    private static final long INDEX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long LISTING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(400);

    @Override
    public String answer(Query query) throws IOException {
        Moment moment = source.at(query.text("at"));
        Bytes prefix = query.prefix("prefix");
        KeyRange range = Keys.under(prefix, query.prefix("from"));
        int limit = (int) Math.max(1, query.number("limit", PAGE, PAGE_MAX));
        KeyIndex index = null;
        JsonObject counting = null;
        try {
            index = moment.origin() == Origin.CLUSTER ? moment.index(INDEX_WAIT_NANOS) : moment.index();
        } catch (Preparing preparing) {
            if (moment.origin() != Origin.CLUSTER) throw preparing;
            counting = preparing.progress();
        } catch (Problem uncounted) {
            if (moment.origin() != Origin.CLUSTER) throw uncounted;
        }
        JsonWriter json = new JsonWriter(new StringBuilder()).open('{');
        json.field("shown", moment.json()).field("prefix", Keys.text(prefix));
        total(json, index == null ? null : index.total(Keys.under(prefix)));
        json.name("children").open('[');
        Bytes next =
                index == null ? listed(json, moment, prefix, range, limit) : counted(json, index, prefix, range, limit);
        return json.close(']')
                .field("next", next == null ? null : Keys.text(next))
                .field("counting", counting)
                .close('}')
                .toString();
    }

    /** Writes the children, and returns where the next page begins. */
    private static @Nullable Bytes counted(JsonWriter json, KeyIndex index, Bytes prefix, KeyRange range, int limit) {
        Iterator<Stat> keys = index.keys(range);
        for (int count = 0; keys.hasNext(); count++) {
            Stat stat = keys.next();
            if (count == limit) return stat.key();
            Bytes child = child(json, stat.key(), prefix);
            if (Keys.isFolder(child, prefix)) {
                total(json, index.total(Keys.under(child)));
                keys = index.keys(new KeyRange(Range.prefixEnd(child), range.to()));
            } else {
                total(json, new KeyIndex.Total(1, stat.bytes())).field("revision", stat.modRevision());
            }
            json.close('}');
        }
        return null;
    }

    /** The same from the cluster, which takes a request for each large folder. The page ends when its time is up. */
    private static @Nullable Bytes listed(JsonWriter json, Moment moment, Bytes prefix, KeyRange range, int limit)
            throws IOException {
        long deadline = System.nanoTime() + LISTING_NANOS_MAX;
        Bytes from = range.from();
        int count = 0;
        do {
            List<Bytes> names = moment.names(new KeyRange(from, range.to()), limit + 1);
            for (Bytes name : names) {
                if (name.compareTo(from) < 0) continue;
                if (count++ == limit) return name;
                Bytes child = child(json, name, prefix);
                total(json, null).close('}');
                from = Keys.isFolder(child, prefix) ? Range.prefixEnd(child) : Keys.after(child);
            }
            if (names.size() <= limit) return null;
        } while (System.nanoTime() < deadline);
        return from;
    }

    /** Begins the child that holds a key. */
    private static Bytes child(JsonWriter json, Bytes key, Bytes prefix) {
        Bytes child = Keys.child(key, prefix.length());
        json.open('{')
                .field("key", Keys.text(child))
                .field("name", Keys.text(child.slice(prefix.length(), child.length())))
                .field("folder", Keys.isFolder(child, prefix));
        return child;
    }

    private static JsonWriter total(JsonWriter json, KeyIndex.@Nullable Total total) {
        return json.field("keys", total == null ? null : total.keys())
                .field("bytes", total == null ? null : total.bytes());
    }
}
