package io.binnacle.console.api;

import io.binnacle.base.json.JsonWriter;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Lease;
import io.binnacle.console.source.Moment;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.console.web.Route;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The leases of a moment, with their keys. In the past, only those that have keys are known. */
public record Leases(Source source) implements Route.Answer {
    private static final int SHOWN_MAX = 500;
    private static final int COUNTED_MAX = 100_000;
    private static final int KEYS_MAX = 20;

    private static final class Held {
        private final List<String> keys = new ArrayList<>();
        private long count;
    }

    @Override
    public String answer(Query query) throws IOException {
        boolean present = query.text("at").isEmpty();
        Moment moment = source.at(query.text("at"));
        Map<Long, Held> shown = new TreeMap<>(Long::compareUnsigned);
        Set<Long> others = new HashSet<>();
        for (Iterator<Stat> keys = moment.keys(KeyRange.ALL); keys.hasNext(); ) {
            Stat stat = keys.next();
            Held held = stat.lease() == 0 ? null : note(stat.lease(), shown, others);
            if (held != null && held.count++ < KEYS_MAX) held.keys.add(Keys.text(stat.key()));
        }
        List<Long> ids = present ? moment.leaseIds() : List.of();
        ids.forEach(id -> note(id, shown, others));
        JsonWriter json = new JsonWriter(new StringBuilder())
                .open('{')
                .field("shown", moment.json())
                .field("total", Math.max(ids.size(), shown.size() + others.size()));
        json.name("leases").open('[');
        for (Map.Entry<Long, Held> entry : shown.entrySet()) {
            Lease lease = moment.lease(entry.getKey());
            json.open('{')
                    .field("id", Long.toHexString(entry.getKey()))
                    .field("grantedSeconds", lease == null ? null : lease.grantedSeconds())
                    .field("remainingSeconds", lease == null || !present ? null : lease.remainingSeconds())
                    .field("keyCount", entry.getValue().count)
                    .field("keys", entry.getValue().keys)
                    .close('}');
        }
        return json.close(']').close('}').toString();
    }

    /** Null for a lease that is only counted. */
    private static @Nullable Held note(long id, Map<Long, Held> shown, Set<Long> others) {
        Held held = shown.size() < SHOWN_MAX ? shown.computeIfAbsent(id, _ -> new Held()) : shown.get(id);
        if (held == null && others.size() < COUNTED_MAX) others.add(id);
        return held;
    }
}
