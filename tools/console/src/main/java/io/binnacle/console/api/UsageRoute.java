package io.binnacle.console.api;

import io.binnacle.base.Bytes;
import io.binnacle.base.text.RawText;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import io.binnacle.console.source.RevisionView;
import io.binnacle.console.source.Source;
import io.binnacle.console.source.Stat;
import io.binnacle.console.web.Query;
import io.binnacle.kubernetes.Decoder;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** What fills the store: live keys from the index, and their history from the changes since the last compaction. */
public record UsageRoute(Source source) {
    private static final int SHARES_MAX = 100;
    private static final int KEYS_MAX = 20;

    /** Further kinds or namespaces count as the rest. */
    private static final int OPEN_SHARES_MAX = 100_000;

    private static final class Share {
        private final Bytes name;
        private long keys;
        private long liveBytes;
        private long historyBytes;

        Share(Bytes name) {
            this.name = name;
        }

        void add(long moreKeys, long moreLive, long moreHistory) {
            keys += moreKeys;
            liveBytes += moreLive;
            historyBytes += moreHistory;
        }

        Contract.Size size() {
            return new Contract.Size(keys, liveBytes, historyBytes);
        }
    }

    /** Which keys count, and for which share. */
    private record Grouping(Decoder decoder, String by, Bytes prefix, String kind, String namespace) {
        boolean byPrefix() {
            return by.equals("prefix");
        }

        /** Null for a key that does not count. */
        @Nullable
        Bytes of(Bytes key) {
            if (!key.startsWith(prefix)) return null;
            if (byPrefix() && kind.isEmpty() && namespace.isEmpty())
                return Keys.child(key, Math.max(1, prefix.length()));
            KubernetesKey object = decoder.key(key);
            if (object == null
                    || !(kind.isEmpty() || kind.equals(object.kind()))
                    || !(namespace.isEmpty() || namespace.equals(object.namespace()))) {
                return null;
            }
            if (byPrefix()) return Keys.child(key, Math.max(1, prefix.length()));
            return Bytes.of(RawText.bytes(by.equals("kind") ? object.kind() : object.namespace()));
        }
    }

    /** The largest shares, in bounded memory. */
    private static final class Shares {
        private final Map<Bytes, Share> open = new HashMap<>();
        private final Largest<Share> closed = new Largest<>(SHARES_MAX, one -> one.liveBytes + one.historyBytes);
        private final Share rest = new Share(Bytes.EMPTY);
        private final Share all = new Share(Bytes.EMPTY);

        void add(Bytes name, long keys, long liveBytes, long historyBytes) {
            Share share = open.size() <= OPEN_SHARES_MAX ? open.computeIfAbsent(name, Share::new) : open.get(name);
            (share == null ? rest : share).add(keys, liveBytes, historyBytes);
            all.add(keys, liveBytes, historyBytes);
        }

        void close(Bytes name) {
            Share share = open.remove(name);
            Share small = share == null ? null : closed.add(share);
            if (small != null) rest.add(small.keys, small.liveBytes, small.historyBytes);
        }
    }

    public Contract.Usage answer(Query query) throws IOException {
        Grouping grouping = new Grouping(
                source.decoder(),
                query.word("by", "prefix", "kind", "namespace"),
                query.prefix("prefix"),
                RawText.of(query.prefix("kind")),
                RawText.of(query.prefix("namespace")));
        RevisionView moment = source.at(query.text("at"));
        Iterator<Stat> keys = moment.keys(Keys.under(grouping.prefix));
        List<Edit> history = source.uncompacted(moment.revision());
        Shares shares = new Shares();
        for (Edit edit : history) {
            Bytes name = grouping.of(edit.key());
            if (name != null) shares.add(name, 0, 0, SpaceEstimate.seenBytes(edit));
        }
        long seenBytes = shares.all.historyBytes;
        SpaceEstimate estimate = new SpaceEstimate(moment, history);
        Largest<Stat> largest = new Largest<>(KEYS_MAX, Stat::bytes);
        long uncountedBytes = 0;
        for (Bytes previous = Bytes.EMPTY; keys.hasNext(); ) {
            Stat stat = keys.next();
            Bytes name = grouping.of(stat.key());
            if (name == null) {
                uncountedBytes += stat.bytes();
                continue;
            }
            if (grouping.byPrefix() && !name.equals(previous)) shares.close(previous); // keys come in order
            previous = name;
            shares.add(name, 1, stat.bytes(), estimate.unseenBytes(stat));
            largest.add(stat);
        }
        return new Contract.Usage(
                moment.shown(),
                shares.all.size(),
                history.isEmpty() ? moment.revision() : history.getFirst().revision(),
                shares.all.historyBytes - seenBytes,
                uncountedBytes,
                query.text("at").isEmpty() && source.prefix().isEmpty() ? estimate.parts() : null,
                list(shares, grouping),
                largest.list().stream()
                        .map(stat -> new Contract.LargeKey(stat.key(), stat.bytes()))
                        .toList(),
                rewritten(moment, grouping));
    }

    private static List<Contract.Share> list(Shares shares, Grouping grouping) {
        List.copyOf(shares.open.keySet()).forEach(shares::close);
        List<Share> listed = new ArrayList<>(shares.closed.list());
        if (shares.rest.liveBytes + shares.rest.historyBytes > 0) listed.add(shares.rest);
        List<Contract.Share> rows = new ArrayList<>();
        for (Share share : listed) {
            boolean folder = grouping.byPrefix() ? Keys.isFolder(share.name, grouping.prefix) : !share.name.isEmpty();
            rows.add(new Contract.Share(share.name, share.equals(shares.rest), folder, share.size()));
        }
        return rows;
    }

    private List<Contract.RewrittenKey> rewritten(RevisionView moment, Grouping grouping) throws IOException {
        Map<Bytes, Share> writes = new HashMap<>();
        for (Edit edit : source.edits(1, moment.revision())) {
            if (!edit.after().exists() || grouping.of(edit.key()) == null) continue;
            writes.computeIfAbsent(edit.key(), Share::new).add(1, edit.after().bytes(), 0);
        }
        Largest<Share> busiest = new Largest<>(KEYS_MAX, share -> share.keys);
        writes.values().stream().filter(share -> share.keys > 1).forEach(busiest::add);
        List<Contract.RewrittenKey> rows = new ArrayList<>();
        for (Share share : busiest.list()) {
            Stat now = moment.index().first(KeyRange.point(share.name));
            rows.add(new Contract.RewrittenKey(
                    share.name, share.keys, share.liveBytes, now == null ? 0 : now.version()));
        }
        return rows;
    }
}
