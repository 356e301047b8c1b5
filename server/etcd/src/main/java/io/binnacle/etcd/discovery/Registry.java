package io.binnacle.etcd.discovery;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What is needed of the etcd through which the members of a new cluster find each other. One thread; every call waits.
 */
public interface Registry extends AutoCloseable {

    /**
     * A key with its value.
     *
     * @param created the revision with which the key came to be
     */
    record Entry(String key, String value, long created) {}

    /**
     * Some keys.
     *
     * @param revision of the store when it was asked
     */
    record Entries(List<Entry> all, long revision) {}

    /** The service did not answer, or refused. */
    final class Unanswered extends Exception {
        private static final long serialVersionUID = 1L;

        /** With the service's words, or what kept it from answering. */
        public Unanswered(String why) {
            super(why);
        }
    }

    /** The value of a key; null where there is none. */
    @Nullable
    String value(String key) throws Unanswered, InterruptedException;

    /** All keys with a prefix. */
    Entries entries(String prefix) throws Unanswered, InterruptedException;

    /** Sets a key. */
    void put(String key, String value) throws Unanswered, InterruptedException;

    /**
     * Gives every change of keys with a prefix, from a revision on, to {@code enough} until that says so. A removal is
     * an entry without a value.
     */
    void follow(String prefix, long from, Predicate<Entry> enough) throws Unanswered, InterruptedException;

    /** Lets go of the service. */
    @Override
    void close();
}
