package io.binnacle.base.url;

import io.binnacle.base.Threads;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Name lookups that never block the caller. Callers that ask the same question share one lookup, and its result is
 * kept briefly. Lookups run on a few platform threads, which exist only while there is work: the system's resolver
 * would hold on to the carrier of a virtual thread. Thread-safe.
 *
 * @param <K> what is looked up
 * @param <V> what is found
 */
public final class Lookups<K, V> {

    static final int THREADS_MAX = 16;
    static final int LOOKUPS_MAX = 1024;
    private static final long KEPT_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    private static final long KEPT_NANOS_MAX = TimeUnit.SECONDS.toNanos(5);

    /** The addresses of host names, from the system's resolver. Shared by the whole process. */
    public static final Lookups<String, InetAddress> ADDRESSES = new Lookups<>(Lookups::addresses);

    /**
     * The result of a lookup.
     *
     * @param failure the error in Go's words, such as {@code lookup a: no such host}; empty if there are values
     * @param lifeNanos the longest time for which the source allows this result to be kept
     */
    public record Found<V>(List<V> values, String failure, long lifeNanos) {

        /** Values whose source sets no time to live. */
        public static <V> Found<V> of(List<V> values) {
            return new Found<>(List.copyOf(values), "", Long.MAX_VALUE);
        }

        /** A failure that is not kept. */
        public static <V> Found<V> none(String failure) {
            return new Found<>(List.of(), failure, 0);
        }
    }

    private final Function<K, Found<V>> source;
    private final LongSupplier nanoTime;
    private final Map<K, Lookup> cache = new HashMap<>(); // guarded by this, as is all mutable state
    private final ArrayDeque<Lookup> waiting = new ArrayDeque<>();
    private int threads;

    private final class Lookup {
        final K key;
        final CompletableFuture<Found<V>> result = new CompletableFuture<>();
        boolean done;
        long expiryNanos;

        Lookup(K key) {
            this.key = key;
        }

        boolean isExpired(long nowNanos) {
            return done && nowNanos - expiryNanos >= 0;
        }
    }

    /** The source may block, and is called on several threads at once. */
    public Lookups(Function<K, Found<V>> source) {
        this(source, System::nanoTime);
    }

    Lookups(Function<K, Found<V>> source, LongSupplier nanoTime) {
        this.source = source;
        this.nanoTime = nanoTime;
    }

    private static Found<InetAddress> addresses(String host) {
        try {
            return Found.of(List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException failed) {
            return new Found<>(List.of(), "lookup " + host + ": no such host", KEPT_NANOS_MIN);
        }
    }

    /** Looks a key up. The future never fails, and completes on the calling thread or on that of the lookup. */
    public CompletableFuture<Found<V>> find(K key) {
        Lookup lookup;
        synchronized (this) {
            long now = nanoTime.getAsLong();
            lookup = cache.get(key);
            if (lookup != null && !lookup.isExpired(now)) return lookup.result.copy();
            cache.values().removeIf(each -> each.isExpired(now));
            if (cache.size() >= LOOKUPS_MAX) {
                return CompletableFuture.completedFuture(Found.none("lookup " + key + ": too many lookups"));
            }
            lookup = new Lookup(key);
            cache.put(key, lookup);
            waiting.add(lookup);
        }
        startWaiting();
        return lookup.result.copy();
    }

    private void startWaiting() {
        while (true) { // until the queue is empty or all threads are busy
            Lookup next;
            synchronized (this) {
                if (threads == THREADS_MAX || waiting.isEmpty()) return;
                threads++;
                next = waiting.remove();
            }
            try {
                Threads.platform("lookup", (unused, thrown) -> {
                            fail(next, thrown);
                            startWaiting();
                        })
                        .daemon()
                        .start(() -> run(next));
            } catch (OutOfMemoryError noThread) { // the host's limit on threads fails only this lookup
                fail(next, noThread);
            }
        }
    }

    /** Runs a lookup. The longer it takes, the longer its result is cached, which spares a slow name server. */
    private void run(Lookup lookup) {
        long began = nanoTime.getAsLong();
        Found<V> found = source.apply(lookup.key);
        long keptNanos = Math.min(KEPT_NANOS_MIN + 2 * (nanoTime.getAsLong() - began), KEPT_NANOS_MAX);
        end(lookup, found, Math.min(keptNanos, found.lifeNanos()));
        startWaiting();
    }

    private void fail(Lookup lookup, Throwable thrown) {
        end(lookup, Found.none("lookup " + lookup.key + ": " + thrown), 0);
    }

    private void end(Lookup lookup, Found<V> found, long keptNanos) {
        synchronized (this) {
            if (lookup.done) return;
            lookup.done = true;
            lookup.expiryNanos = nanoTime.getAsLong() + keptNanos;
            threads--;
        }
        lookup.result.complete(found);
    }
}
