package io.binnacle.console.api;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.contract.Contract.Child;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.Origin;
import io.binnacle.console.source.PackedIndex;
import io.binnacle.console.source.Preparing;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.ProgressMeter.Progress;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One page of a folder. */
public record TreeRoute(Source source) {
    static final int PAGE = 200;
    static final int PAGE_MAX = 1_000;

    /** Until the index is there, the cluster is asked for the names. */
    private static final long INDEX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long LISTING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(400);

    public Contract.Folder answer(Query query) throws IOException {
        RevisionView moment = source.at(query.text("at"));
        Bytes prefix = query.prefix("prefix");
        KeyRange range = Keys.under(prefix, query.prefix("from"));
        int limit = (int) Math.max(1, query.number("limit", PAGE, PAGE_MAX));
        PackedIndex index = null;
        Progress counting = null;
        try {
            index = moment.origin() == Origin.CLUSTER ? moment.index(INDEX_WAIT_NANOS) : moment.index();
        } catch (Preparing preparing) {
            if (moment.origin() != Origin.CLUSTER) throw preparing;
            counting = preparing.progress();
        } catch (Problem uncounted) {
            if (moment.origin() != Origin.CLUSTER) throw uncounted;
        }
        List<Child> page = new ArrayList<>();
        if (index == null) {
            Bytes next = listed(page, moment, prefix, range, limit);
            return new Contract.Folder(moment.shown(), prefix, null, null, page, next, counting);
        }
        Bytes next = counted(page, index, prefix, range, limit);
        PackedIndex.Total total = index.total(Keys.under(prefix));
        return new Contract.Folder(moment.shown(), prefix, total.keys(), total.bytes(), page, next, null);
    }

    /** Fills the page from the index, and returns where the next page begins. */
    @Nullable
    Bytes counted(List<Child> page, PackedIndex index, Bytes prefix, KeyRange range, int limit) {
        Iterator<Stat> keys = index.keys(range);
        while (keys.hasNext()) {
            Stat stat = keys.next();
            if (page.size() == limit) return stat.key();
            Bytes child = Keys.child(stat.key(), prefix.length());
            if (Keys.isFolder(child, prefix)) {
                PackedIndex.Total total = index.total(Keys.under(child));
                page.add(new Child(child, name(child, prefix), true, total.keys(), total.bytes(), null, null));
                keys = index.keys(new KeyRange(Range.prefixEnd(child), range.to()));
            } else {
                page.add(new Child(
                        child,
                        name(child, prefix),
                        false,
                        1L,
                        (long) stat.bytes(),
                        stat.modRevision(),
                        source.time(stat.modRevision())));
            }
        }
        return null;
    }

    /** The same from the cluster, which takes a request for each large folder. The page ends when its time is up. */
    private static @Nullable Bytes listed(
            List<Child> page, RevisionView moment, Bytes prefix, KeyRange range, int limit) throws IOException {
        long deadline = System.nanoTime() + LISTING_NANOS_MAX;
        Bytes from = range.from();
        do {
            List<Bytes> names = moment.names(new KeyRange(from, range.to()), limit + 1);
            for (Bytes name : names) {
                if (name.compareTo(from) < 0) continue;
                if (page.size() == limit) return name;
                Bytes child = Keys.child(name, prefix.length());
                page.add(new Child(child, name(child, prefix), Keys.isFolder(child, prefix), null, null, null, null));
                from = Keys.isFolder(child, prefix) ? Range.prefixEnd(child) : Keys.after(child);
            }
            if (names.size() <= limit) return null;
        } while (System.nanoTime() < deadline);
        return from;
    }

    private static Bytes name(Bytes child, Bytes prefix) {
        return child.slice(prefix.length(), child.length());
    }
}
