package io.binnacle.prove.cluster;

import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Continuous writers. Each puts new keys sequentially and fails over to the next member on error, like a client with an
 * endpoint list. They record the acknowledged puts, the time of the last acknowledgement, and any error that such a
 * client should never see. Started and stopped by one thread.
 */
public final class SteadyWriters implements AutoCloseable {
    /** The prefix of their keys. */
    public static final String PREFIX = "steady/";

    private static final int UNAVAILABLE = 14;
    private static final int DEADLINE_EXCEEDED = 4;
    private static final int WRONG_ERRORS_MAX = 100;
    /** Members that are down refuse at once. Without a pause, the writers would starve all other virtual threads. */
    private static final Duration BACKOFF = Duration.ofMillis(2);

    private final List<List<EtcdClient>> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Acknowledged acknowledged = new Acknowledged(PREFIX);
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong longestGapNanos = new AtomicLong();
    private final AtomicLong retries = new AtomicLong();
    private final AtomicLong markNanos = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong resumedNanos = new AtomicLong();
    private volatile boolean stopping;

    /** Starts the given number of writers against these members. Each attempt times out after {@code tryMax}. */
    public SteadyWriters(List<String> addresses, int writers, Duration tryMax) {
        for (int i = 0; i < writers; i++) {
            List<EtcdClient> own = addresses.stream()
                    .map(address -> EtcdClient.impatient(address, tryMax))
                    .toList();
            clients.add(own);
            int number = i;
            threads.add(Thread.ofVirtual().start(() -> write(number, own)));
        }
    }

    private void write(int number, List<EtcdClient> members) {
        int member = number % members.size();
        for (int made = 0; !stopping; made++) {
            String key = PREFIX + number + "/" + made;
            PutRequest put = Kv.put(key, "v" + made).build();
            boolean done = false;
            while (!done && !stopping) {
                long began = System.nanoTime();
                switch (members.get(member).put(put)) {
                    case CallResult.Done<PutResponse>(PutResponse response) -> {
                        acknowledged.add(key, response);
                        noteAcknowledgement(began);
                        done = true;
                    }
                    case CallResult.Failed<PutResponse>(int code, String message) -> {
                        retries.incrementAndGet();
                        if (code != UNAVAILABLE
                                && code != DEADLINE_EXCEEDED
                                && !stopping
                                && wrong.size() < WRONG_ERRORS_MAX) {
                            wrong.add(code + ": " + message);
                        }
                        member = (member + 1) % members.size();
                        Waiting.pause(BACKOFF);
                    }
                }
            }
        }
    }

    private void noteAcknowledgement(long began) {
        long now = System.nanoTime();
        long before = lastNanos.getAndAccumulate(now, Math::max);
        longestGapNanos.accumulateAndGet(now - before, Math::max);
        if (began > markNanos.get()) resumedNanos.compareAndSet(0, now);
    }

    /**
     * Marks the current time; {@link #resumedAfter} then waits for the first acknowledgement of a put started later.
     */
    public void mark() {
        resumedNanos.set(0);
        markNanos.set(System.nanoTime());
    }

    /** The time from {@link #mark} to the first acknowledgement of a put started later; null until one arrives. */
    public @Nullable Duration resumedAfter() {
        long resumed = resumedNanos.get();
        return resumed == 0 ? null : Duration.ofNanos(resumed - markNanos.get());
    }

    /** The longest time without an acknowledgement since this method was last called. */
    public Duration takeLongestGap() {
        return Duration.ofNanos(longestGapNanos.getAndSet(0));
    }

    public int acknowledged() {
        return acknowledged.keys().size();
    }

    /** Waits until this many further puts have been acknowledged. */
    public void awaitMore(int puts, Duration most) {
        int enough = acknowledged() + puts;
        Waiting.until(puts + " more puts", most, () -> acknowledged() >= enough);
    }

    /** The revisions of all acknowledged puts. */
    public Collection<Long> revisions() {
        return acknowledged.revisions();
    }

    /** The number of attempts that failed with a retryable error. */
    public long retries() {
        return retries.get();
    }

    /** The non-retryable errors. */
    public List<String> wrongErrors() {
        return List.copyOf(wrong);
    }

    /** Stops the writers and waits for them. */
    public void stop() {
        stopping = true;
        threads.forEach(Waiting::join);
    }

    /** The acknowledged puts missing from this member. Call after {@link #stop}. */
    public List<String> lost(EtcdClient member) {
        return acknowledged.lost(member);
    }

    @Override
    public void close() {
        stop();
        clients.forEach(own -> own.forEach(EtcdClient::close));
    }
}
