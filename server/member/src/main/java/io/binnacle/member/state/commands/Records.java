package io.binnacle.member.state.commands;

import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads buckets in full at startup. */
final class Records {

    private Records() {}

    /** All pairs of a bucket, which must be small. */
    static NavigableMap<Bytes, Bytes> all(Backend backend, Bucket bucket) {
        TreeMap<Bytes, Bytes> pairs = new TreeMap<>();
        each(backend, bucket, pairs::put);
        return pairs;
    }

    /** Visits the pairs of a bucket of any size. */
    static void each(Backend backend, Bucket bucket, BiConsumer<Bytes, Bytes> visitor) {
        BackendView view = backend.view();
        try {
            view.scan(bucket, Bytes.EMPTY, null, (key, value) -> {
                visitor.accept(key, value);
                return true;
            });
        } finally {
            view.release();
        }
    }

    /** One value, null if there is none. */
    static @Nullable Bytes get(Backend backend, Bucket bucket, Bytes key) {
        BackendView view = backend.view();
        try {
            return view.get(bucket, key);
        } finally {
            view.release();
        }
    }
}
