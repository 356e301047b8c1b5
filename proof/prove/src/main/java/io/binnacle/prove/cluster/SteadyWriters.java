package io.binnacle.prove.cluster;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.prove.client.Answer;
import io.binnacle.prove.client.EtcdClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Writers that never stop: each puts new keys one after the other and turns to the next member when one fails, as a
 * client with a list of endpoints does. They remember what was acknowledged, when the last acknowledgement came, and
 * every error that such a client must not see. Started and stopped by one thread.
 */
public final class SteadyWriters implements AutoCloseable {
    /** What their keys begin with. */
    public static final String PREFIX = "steady/";

    private static final int UNAVAILABLE = 14;
    private static final int DEADLINE_EXCEEDED = 4;
    private static final int WRONG_ERRORS_MAX = 100;

    private final List<List<EtcdClient>> clients = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Map<String, Long> acknowledged = new ConcurrentHashMap<>();
    private final Queue<String> wrong = new ConcurrentLinkedQueue<>();
    private final AtomicLong lastNanos = new AtomicLong(System.nanoTime());
    private final AtomicLong longestGapNanos = new AtomicLong();
    private final AtomicLong retries = new AtomicLong();
    private final AtomicLong markNanos = new AtomicLong(Long.MAX_VALUE);
    private final AtomicLong resumedNanos = new AtomicLong();
    private volatile boolean stopping;

    /** Starts that many writers against these members; a try that takes longer than {@code tryMax} is given up. */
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
            PutRequest put = PutRequest.newBuilder()
                    .setKey(ByteString.copyFromUtf8(key))
                    .setValue(ByteString.copyFromUtf8("v" + made))
                    .build();
            boolean done = false;
            while (!done && !stopping) {
                long began = System.nanoTime();
                switch (members.get(member).put(put)) {
                    case Answer.Done<PutResponse>(PutResponse response) -> {
                        acknowledged.put(key, response.getHeader().getRevision());
                        noteAcknowledgement(began);
                        done = true;
                    }
                    case Answer.Failed<PutResponse>(int code, String message) -> {
                        retries.incrementAndGet();
                        if (code != UNAVAILABLE
                                && code != DEADLINE_EXCEEDED
                                && !stopping
                                && wrong.size() < WRONG_ERRORS_MAX) {
                            wrong.add(code + ": " + message);
                        }
                        member = (member + 1) % members.size();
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

    /** From now on, the first acknowledgement of a put that begins later is what {@link #resumedAfter} waits for. */
    public void mark() {
        resumedNanos.set(0);
        markNanos.set(System.nanoTime());
    }

    /** Time from {@link #mark} to the first acknowledgement of a put begun later; null while there is none. */
    public @Nullable Duration resumedAfter() {
        long resumed = resumedNanos.get();
        return resumed == 0 ? null : Duration.ofNanos(resumed - markNanos.get());
    }

    /** The longest time without any acknowledgement since the last call of this. */
    public Duration takeLongestGap() {
        return Duration.ofNanos(longestGapNanos.getAndSet(0));
    }

    /** How many puts were acknowledged. */
    public int acknowledged() {
        return acknowledged.size();
    }

    /** The revisions of all acknowledged puts. */
    public Collection<Long> revisions() {
        return List.copyOf(acknowledged.values());
    }

    /** How many tries failed in a way that a client tries again. */
    public long retries() {
        return retries.get();
    }

    /** Errors that a client does not try again after. */
    public List<String> wrongErrors() {
        return List.copyOf(wrong);
    }

    /** Ends the writers and waits for them. */
    public void stop() {
        stopping = true;
        for (Thread thread : threads) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        }
    }

    /** Acknowledged puts that this member does not have; after {@link #stop}. */
    public List<String> lost(EtcdClient member) {
        RangeResponse all = member.everything();
        Map<String, KeyValue> present = new HashMap<>();
        all.getKvsList().forEach(kv -> present.put(kv.getKey().toStringUtf8(), kv));
        List<String> lost = new ArrayList<>();
        acknowledged.forEach((key, revision) -> {
            KeyValue kv = present.get(key);
            if (kv == null || kv.getModRevision() < revision) lost.add(key + " at " + revision);
        });
        return lost;
    }

    @Override
    public void close() {
        stop();
        clients.forEach(own -> own.forEach(EtcdClient::close));
    }
}
