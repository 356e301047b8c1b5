package io.binnacle.toolkit.restore;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * The running cluster's keys at the revision of the first read.
 *
 * <p>A response can be limited only by its number of keys, so values must come in small pages. But etcd counts the
 * whole remaining range for each page. Hence keys are listed in large pages, and values fetched by closed ranges.
 */
public final class LivePairs implements OrderedPairs {
    private static final int PAGE_KEYS = 10_000;
    private static final int PAGE_VALUES = 12;

    private final LiveCluster cluster;
    private final KeySelection selection;
    private final Deque<Bytes> keys = new ArrayDeque<>();
    private final Deque<KeyValue> pairs = new ArrayDeque<>();
    /** Where the listing goes on; null after its end. */
    private @Nullable Bytes unlisted;

    private long revision;

    public LivePairs(LiveCluster cluster, KeySelection selection) {
        this.cluster = cluster;
        this.selection = selection;
        unlisted = selection.range().from();
    }

    @Override
    public @Nullable KeyValue next() throws IOException {
        while (pairs.isEmpty()) {
            if (keys.isEmpty()) {
                if (unlisted == null) return null;
                list(unlisted);
            } else if (selection.contains(keys.element())) {
                fetch();
            } else {
                keys.remove();
            }
        }
        return pairs.remove();
    }

    private void list(Bytes from) throws IOException {
        RangeRequest request = LiveCluster.request(
                        new KeyRange(from, selection.range().to()), revision)
                .setKeysOnly(true)
                .setLimit(PAGE_KEYS)
                .build();
        RangeResponse page = cluster.call(Rpc.range(), request);
        if (revision == 0) revision = page.getHeader().getRevision();
        page.getKvsList().forEach(pair -> keys.add(Bytes.of(pair.getKey().toByteArray())));
        unlisted = page.getMore() ? after(keys.getLast()) : null;
    }

    private void fetch() throws IOException {
        Bytes first = keys.remove();
        Bytes last = first;
        for (int count = 1; count < PAGE_VALUES && !keys.isEmpty() && selection.contains(keys.element()); count++) {
            last = keys.remove();
        }
        RangeRequest.Builder request = LiveCluster.request(new KeyRange(first, after(last)), revision);
        RangeResponse page = cluster.call(Rpc.range(), request.build());
        page.getKvsList().forEach(pair -> pairs.add(KeyValue.decode(Bytes.of(pair.toByteArray()))));
    }

    private static Bytes after(Bytes key) {
        return key.append((byte) 0);
    }

    /** The connection stays its owner's. */
    @Override
    public void close() {}
}
