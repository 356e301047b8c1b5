package io.binnacle.mvcc;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.backend.LazyValue;
import io.binnacle.base.Bytes;

/**
 * One key of a large deletion, both as its event and as its record in the write buffer. It is a single small object,
 * which points to the key where the index or a lease has it.
 */
final class Tombstone implements Event, LazyValue {

    private final byte[] keyArray;
    private final int keyOffset;
    private final int keyLength;

    Tombstone(Bytes key) {
        this.keyArray = key.array();
        this.keyOffset = key.offset();
        this.keyLength = key.length();
    }

    /** What is stored for a deleted key. */
    static KeyValue record(Bytes key) {
        return new KeyValue(key, 0, 0, 0, Bytes.EMPTY, 0);
    }

    @Override
    public boolean put() {
        return false;
    }

    @Override
    public Bytes key() {
        return Bytes.of(keyArray, keyOffset, keyLength);
    }

    @Override
    public Bytes keyValue() {
        return record(key()).encoded();
    }

    @Override
    public Bytes bytes() {
        return keyValue();
    }

    @Override
    public int length() {
        return record(key()).encodedLength();
    }

    @Override
    public boolean create() {
        return false;
    }
}
