package io.binnacle.restore;

import io.binnacle.api.kv.KeyValue;
import java.io.Closeable;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The key-value pairs of one revision, in key order. */
public interface OrderedPairs extends Closeable {
    /** The next pair, or null after the last. */
    @Nullable
    KeyValue next() throws IOException;

    @Override
    default void close() throws IOException {}
}
