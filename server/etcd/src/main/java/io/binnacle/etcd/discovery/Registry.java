package io.binnacle.etcd.discovery;

import io.binnacle.client.etcd.RpcFailure;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The operations needed from the etcd that acts as a new cluster's discovery service. Single-threaded; every call
 * blocks.
 */
public interface Registry {

    /**
     * A key-value pair.
     *
     * @param created the key's create revision
     */
    record Entry(String key, String value, long created) {}

    /**
     * The keys returned by a query.
     *
     * @param revision the store revision at the time of the query
     */
    record Entries(List<Entry> all, long revision) {}

    /** The value of a key; null if the key does not exist. */
    @Nullable
    String value(String key) throws RpcFailure;

    Entries entries(String prefix) throws RpcFailure;

    void put(String key, String value) throws RpcFailure;

    /**
     * Watches a prefix from a revision, passing each change to {@code enough} until it returns true. A deletion is an
     * entry without a value.
     */
    void follow(String prefix, long from, Predicate<Entry> enough) throws RpcFailure, InterruptedException;
}
