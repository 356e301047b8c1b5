package io.binnacle.member.state.commands;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Reads buckets in full at startup. Only this program or etcd writes them, so a parse failure means corruption. */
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

    /** Parses a stored record, or throws {@link CorruptRecord} naming its bucket and key. */
    static <T extends Message> T parse(String bucket, Bytes key, Bytes value, Parser<T> parser) {
        try {
            return OddText.parse(value, parser);
        } catch (InvalidProtocolBufferException malformed) {
            throw new CorruptRecord(bucket, key, malformed);
        }
    }

    /**
     * A database record cannot be parsed. The member stops, since continuing would serve or replicate incorrect state.
     */
    static final class CorruptRecord extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        CorruptRecord(String bucket, Bytes key, Exception cause) {
            super("db: bucket " + bucket + ", key " + key + " does not parse: " + cause.getMessage(), cause);
        }
    }
}
