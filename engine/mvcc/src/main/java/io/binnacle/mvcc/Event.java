package io.binnacle.mvcc;

import io.binnacle.base.Bytes;

/** One change made by a transaction. Immutable. */
public sealed interface Event permits Event.Stored, Tombstone {

    /** True if the key was put, false if it was deleted. */
    boolean put();

    Bytes key();

    /** The stored record, an encoded {@code KeyValue}; for a deletion it contains only the key. */
    Bytes keyValue();

    /** The length of {@link #keyValue}. */
    int length();

    /** Whether the put created the key. */
    boolean create();

    /** A change that holds its record. */
    record Stored(boolean put, Bytes key, Bytes keyValue, boolean create) implements Event {
        @Override
        public int length() {
            return keyValue.length();
        }
    }
}
