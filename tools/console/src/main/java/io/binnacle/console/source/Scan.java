package io.binnacle.console.source;

import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.mvcc.index.KeyRange;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a range of a cluster in small, paced pages. Not thread-safe.
 *
 * <p>A response can be limited only by its number of keys, and etcd counts the whole range for each. So names are
 * listed in large pages, and serve as the bounds of the pages of values. Those leave no gaps, so that each may be read
 * at another revision.
 */
final class Scan {
    private static final int NAMES_MAX = 10_000;
    private static final int VALUES_MAX = 1024;

    /** Values of one {@link #family} say little about the size of another's, so a page takes fewer of those. */
    private static final int STRANGE_VALUES_MAX = 128;

    /** A store with more families than this has ids in its second folders, not kinds. */
    private static final int FAMILIES_MAX = 256;

    private static final Bytes REGISTRY = Bytes.utf8(KubernetesKey.USUAL_PREFIX);
    private static final int VALUES_FIRST = 8;
    private static final long PAGE_BYTES = 1 << 20;

    private final FailoverClient connection;
    private final ScanThrottle pace;
    private final @Nullable Bytes end;
    private final Predicate<Bytes> keys;
    private final Deque<Bytes> listed = new ArrayDeque<>();

    /** The first key that has not been read; null after the end. */
    private @Nullable Bytes position;

    private @Nullable Bytes lastFamily;
    private int families;
    private boolean listedAll;
    private long namesPerPage = NAMES_MAX;
    private long valuesPerPage = VALUES_FIRST;
    private long keysRead;
    private long keysTotal;

    Scan(FailoverClient connection, ScanThrottle pace, KeyRange range, Predicate<Bytes> keys) {
        this.connection = connection;
        this.pace = pace;
        this.keys = keys;
        position = range.isEmpty() ? null : range.from();
        end = range.to();
    }

    boolean done() {
        return position == null;
    }

    /** Whether the scan is beyond a key. */
    boolean passed(Bytes key) {
        return position == null || key.compareTo(position) < 0;
    }

    void tell(ProgressMeter progress) {
        progress.set(keysRead, Math.max(keysRead, keysTotal));
    }

    /** Makes one request. There may be more to come even if that brings nothing. */
    List<KeyValue> next(long revision) throws IOException {
        while (!listed.isEmpty() && !keys.test(listed.element())) position = Keys.after(listed.remove());
        if (!listed.isEmpty() || listedAll) return values(revision);
        RangeRequest.Builder request = ClusterStore.request(new KeyRange(Check.present(position), end), revision);
        RangeResponse page = send(request.setKeysOnly(true).setLimit(namesPerPage));
        if (page == null) {
            namesPerPage /= 2;
        } else {
            page.getKvsList().forEach(sent -> listed.add(ClusterStore.pair(sent).key()));
            listedAll = !page.getMore();
            keysTotal = keysRead + page.getCount();
        }
        return List.of();
    }

    private List<KeyValue> values(long revision) throws IOException {
        long alike = listed.stream()
                .limit(valuesPerPage)
                .takeWhile(key -> Objects.equals(family(key), lastFamily))
                .count();
        valuesPerPage = Math.min(valuesPerPage, Math.max(alike, STRANGE_VALUES_MAX));
        List<Bytes> wanted =
                listed.stream().limit(valuesPerPage).takeWhile(keys).toList();
        boolean last = listedAll && wanted.size() == listed.size();
        KeyRange range = new KeyRange(Check.present(position), last ? end : Keys.after(wanted.getLast()));
        RangeResponse page = range.isEmpty()
                ? RangeResponse.getDefaultInstance()
                : send(ClusterStore.request(range, revision).setLimit(valuesPerPage));
        if (page == null) {
            valuesPerPage /= 2;
            return List.of();
        }
        List<KeyValue> pairs =
                page.getKvsList().stream().map(ClusterStore::pair).toList();
        // There are more than were listed if keys have been created since.
        position = page.getMore() ? Keys.after(pairs.getLast().key()) : last ? null : range.to();
        while (!listed.isEmpty() && passed(listed.element())) listed.remove();
        keysRead += pairs.size();
        if (!pairs.isEmpty() && !Objects.equals(family(pairs.getLast().key()), lastFamily)) {
            families++;
            lastFamily = family(pairs.getLast().key());
        }
        long fitting = PAGE_BYTES * Math.max(1, pairs.size()) / Math.max(1, page.getSerializedSize());
        valuesPerPage = Math.clamp(fitting, 1, Math.min(2 * valuesPerPage, VALUES_MAX));
        return pairs.stream().filter(pair -> keys.test(pair.key())).toList();
    }

    /** A key's first two folders, or as many as it has. In Kubernetes that is its kind. */
    private Bytes family(Bytes key) {
        Bytes first = Keys.child(key, 1);
        Bytes second = Keys.child(key, first.length());
        boolean namesKind = families < FAMILIES_MAX || first.equals(REGISTRY);
        return namesKind && Keys.isFolder(second, first)
                ? second
                : Keys.isFolder(first, Bytes.EMPTY) ? first : Bytes.EMPTY;
    }

    /** Returns null if the response is too large, so that the caller asks for fewer keys. */
    private @Nullable RangeResponse send(RangeRequest.Builder request) throws IOException {
        return pace.run(() -> {
                    try {
                        return Optional.of(connection.attempt(Rpc.range(), request.build()));
                    } catch (RpcFailure failure) {
                        if (request.getLimit() > 1 && isTooLarge(failure)) {
                            return Optional.<RangeResponse>empty();
                        }
                        throw connection.problem(failure);
                    }
                })
                .orElse(null);
    }

    static boolean isTooLarge(RpcFailure failure) {
        return failure.description().contains("larger than max");
    }
}
