package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ChangeLogEntry;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.base.Bytes;
import io.binnacle.restore.OrderedPairs;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * The keys that a deletion took or marked, and their last values. Most had theirs before it began, so only a hash of
 * each key is kept, and the few values that were written while it ran. Not thread-safe.
 */
public final class DeletedKeys implements Predicate<Bytes> {
    private static final long VALUES_BYTES_MAX = 64 << 20;
    private static final int PAIR_BYTES = 200;

    /** Names the keys. */
    @FunctionalInterface
    public interface Listing {
        void each(Consumer<Bytes> keys) throws IOException;
    }

    private final long[] hashes;
    private final Map<Bytes, KeyValue> written = new HashMap<>();
    private final NavigableMap<Bytes, KeyValue> lost = new TreeMap<>();
    private long valuesBytes;

    public DeletedKeys(Listing listing) throws IOException {
        LongStream.Builder all = LongStream.builder();
        listing.each(key -> all.add(hash(key)));
        hashes = all.build().toArray();
        Arrays.sort(hashes);
    }

    /** Whether such a change deletes a key, or begins to. */
    public static boolean ends(ChangeLogEntry.Kind kind) {
        return kind == ChangeLogEntry.Kind.DELETED || kind == ChangeLogEntry.Kind.TERMINATING;
    }

    private static long hash(Bytes key) {
        UUID digest = UUID.nameUUIDFromBytes(key.toByteArray());
        return digest.getMostSignificantBits() ^ digest.getLeastSignificantBits();
    }

    public boolean isEmpty() {
        return hashes.length == 0;
    }

    @Override
    public boolean test(Bytes key) {
        return Arrays.binarySearch(hashes, hash(key)) >= 0;
    }

    /** Takes the changes of the deletion's revisions, in order. Skips unreadable updates, which may be marks. */
    public void follow(ChangeLogEntry.Kind kind, KeyValue pair, boolean hasKubernetesKey) throws IOException {
        if (ends(kind)) {
            KeyValue last = written.remove(pair.key());
            if (last != null) valuesBytes -= heapBytes(lost.put(last.key(), last));
        } else if (test(pair.key()) && (pair.version() == 1 || !ObjectMeta.isOpaque(pair.value(), hasKubernetesKey))) {
            KeyValue copy = KeyValue.decode(pair.encoded());
            valuesBytes += heapBytes(copy) - heapBytes(written.remove(copy.key()));
            written.put(copy.key(), copy);
        }
        if (valuesBytes > VALUES_BYTES_MAX) {
            throw new IOException(
                    "too much was written during that deletion: select fewer keys, or go back to a moment");
        }
    }

    private static long heapBytes(@Nullable KeyValue pair) {
        return pair == null
                ? 0
                : (long) PAIR_BYTES + pair.key().length() + pair.value().length();
    }

    /** Lays the values that were written during the deletion over the state before it, which the result closes. */
    public OrderedPairs over(OrderedPairs before) {
        Deque<KeyValue> newer = new ArrayDeque<>(lost.values());
        return new OrderedPairs() {
            private @Nullable KeyValue ahead;
            private boolean taken = true;

            @Override
            public @Nullable KeyValue next() throws IOException {
                if (taken) ahead = before.next();
                int order = Difference.order(ahead, newer.peek());
                taken = order <= 0;
                return order < 0 ? ahead : newer.poll();
            }

            @Override
            public void close() throws IOException {
                before.close();
            }
        };
    }
}
