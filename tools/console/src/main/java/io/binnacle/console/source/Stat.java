package io.binnacle.console.source;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;

/**
 * A key without its value.
 *
 * @param bytes the size of key and value
 * @param version 0 if the key does not exist
 */
public record Stat(Bytes key, int bytes, long modRevision, long version, long lease) {
    /** Keeps nothing of the pair's memory. */
    static Stat of(KeyValue pair) {
        int bytes = pair.key().length() + pair.value().length();
        return new Stat(pair.key().compact(), bytes, pair.modRevision(), pair.version(), pair.lease());
    }

    static Stat absent(Bytes key) {
        return new Stat(key.compact(), 0, 0, 0, 0);
    }

    public boolean exists() {
        return version > 0;
    }
}
