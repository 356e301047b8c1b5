package io.binnacle.etcd.discovery;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The operations needed from the etcd that acts as a new cluster's discovery service. Single-threaded; every call
 * blocks.
 */
public interface Registry extends AutoCloseable {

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

    /** The service did not respond or rejected the request. */
    final class Unanswered extends Exception {
        private static final long serialVersionUID = 1L;

        /** Takes the service's error message, or the reason it did not respond. */
        public Unanswered(String why) {
            super(why);
        }
    }

    /** The value of a key; null if the key does not exist. */
    @Nullable
    String value(String key) throws Unanswered, InterruptedException;

    Entries entries(String prefix) throws Unanswered, InterruptedException;

    void put(String key, String value) throws Unanswered, InterruptedException;

    /**
     * Watches a prefix from a revision, passing each change to {@code enough} until it returns true. A deletion is an
     * entry without a value.
     */
    void follow(String prefix, long from, Predicate<Entry> enough) throws Unanswered, InterruptedException;

    /** Disconnects from the service. */
    @Override
    void close();
}
