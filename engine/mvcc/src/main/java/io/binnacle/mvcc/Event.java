package io.binnacle.mvcc;

import io.binnacle.base.Bytes;

/**
 * One change made by a transaction.
 *
 * @param put true if the key was put, false if it was deleted
 * @param keyValue the stored record, an encoded {@code KeyValue}; for a deletion it contains only the key
 * @param create whether the put created the key
 */
public record Event(boolean put, Bytes key, Bytes keyValue, boolean create) {}
