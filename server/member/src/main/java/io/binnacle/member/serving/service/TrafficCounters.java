package io.binnacle.member.serving.service;

import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.member.serving.admission.Identities;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.rpc.Call;
import io.binnacle.rpc.Loop;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Counts what the busiest connections and the costliest reads have asked of this member in the last minute or two. Each
 * event loop has tables of its own, which only it touches.
 */
final class TrafficCounters {

    private static final long WINDOW_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int CLIENTS_MAX = 256;
    private static final int READS_MAX = 128;
    private static final int TEXT_MAX = 256;

    /** This many bytes weigh as much as one request or one key. */
    private static final int BYTES_PER_UNIT = 4096;

    /** A read of one key is counted among the reads only from this size on. */
    private static final int LARGE_VALUE_BYTES = 64 << 10;

    /** One connection's requests. */
    static final class Client {
        final String user;
        final String agent;
        long requests;
        long failures;
        long receivedBytes;
        long sentBytes;

        Client(String user, String agent) {
            this.user = user;
            this.agent = agent;
        }

        long weight() {
            return requests + (receivedBytes + sentBytes) / BYTES_PER_UNIT;
        }

        Client add(Client more) {
            requests += more.requests;
            failures += more.failures;
            receivedBytes += more.receivedBytes;
            sentBytes += more.sentBytes;
            return this;
        }
    }

    /** The reads of one range. The pages of a list share its end, so they count together under their lowest key. */
    static final class Read {
        Bytes key;
        final Bytes rangeEnd;
        String address = "";
        long requests;
        long keys;
        long sentBytes;

        Read(Bytes key, Bytes rangeEnd) {
            this.key = key;
            this.rangeEnd = rangeEnd;
        }

        long weight() {
            return keys + sentBytes / BYTES_PER_UNIT;
        }

        Read add(Read more) {
            if (more.key.compareTo(key) < 0) key = more.key;
            address = more.address;
            requests += more.requests;
            keys += more.keys;
            sentBytes += more.sentBytes;
            return this;
        }
    }

    /** Copies of the counters, which any thread may take over. */
    static final class Totals {
        final Map<String, Client> clients = new HashMap<>();
        final Map<Bytes, Read> reads = new HashMap<>();
        long nanos;

        void add(Map<String, Client> moreClients, Map<Bytes, Read> moreReads, long overNanos) {
            moreClients.forEach((address, client) -> clients.computeIfAbsent(
                            address, absent -> new Client(client.user, client.agent))
                    .add(client));
            moreReads.forEach((end, read) -> reads.computeIfAbsent(end, absent -> new Read(read.key, read.rangeEnd))
                    .add(read));
            nanos = Math.max(nanos, overNanos);
        }
    }

    private record Window(long beganNanos, HeavyHitters<String, Client> clients, HeavyHitters<Bytes, Read> reads) {
        Window(long beganNanos) {
            this(beganNanos, new HeavyHitters<>(CLIENTS_MAX), new HeavyHitters<>(READS_MAX));
        }
    }

    private static final class Windows {
        Window previous;
        Window current;

        Windows(long now) {
            previous = new Window(now);
            current = new Window(now);
        }

        Windows at(long now) {
            long age = now - current.beganNanos;
            if (age < WINDOW_NANOS) return this;
            long began = now - age % WINDOW_NANOS;
            previous = age < 2 * WINDOW_NANOS ? current : new Window(began - WINDOW_NANOS);
            current = new Window(began);
            return this;
        }
    }

    private final Map<Integer, Windows> byLoop = new ConcurrentHashMap<>();
    private final Identities identities;

    TrafficCounters(Identities identities) {
        this.identities = identities;
    }

    private Windows windows(Loop loop, long now) {
        Windows windows = byLoop.get(loop.index());
        if (windows != null) return windows.at(now);
        windows = new Windows(now);
        byLoop.put(loop.index(), windows);
        return windows;
    }

    /** Counts a request that has ended. Call on its loop. */
    void ended(Call call, boolean failed, long receivedBytes, long sentBytes, long now) {
        HeavyHitters<String, Client> clients = windows(call.loop(), now).current.clients;
        long weight = 1 + (receivedBytes + sentBytes) / BYTES_PER_UNIT;
        Client client = clients.add(call.remoteAddress(), weight);
        if (client == null) client = clients.offer(call.remoteAddress(), weight, () -> clientOf(call));
        if (client == null) return;
        client.requests++;
        if (failed) client.failures++;
        client.receivedBytes += receivedBytes;
        client.sentBytes += sentBytes;
    }

    private Client clientOf(Call call) {
        Identity who = identities.of(call);
        String agent = call.headers().get("user-agent");
        return new Client(who == null ? "" : cut(who.user()), agent == null ? "" : cut(agent));
    }

    /** Counts a read that has visited so many keys. Call on its loop. */
    void read(Call call, Range range, long keys, long sentBytes) {
        boolean single = range.rangeEnd().isEmpty();
        if (single && sentBytes < LARGE_VALUE_BYTES) return;
        HeavyHitters<Bytes, Read> reads = windows(call.loop(), call.loop().nanoTime()).current.reads;
        Bytes key = cut(range.key());
        Bytes end = cut(range.rangeEnd());
        long weight = keys + sentBytes / BYTES_PER_UNIT;
        Read read = reads.add(single ? key : end, weight);
        if (read == null) read = reads.offer(single ? key : end, weight, () -> new Read(key, end));
        if (read == null) return;
        if (key.compareTo(read.key) < 0) read.key = key;
        read.address = call.remoteAddress();
        read.requests++;
        read.keys += keys;
        read.sentBytes += sentBytes;
    }

    /** What one loop has counted. Call on that loop. */
    Totals totals(Loop loop) {
        long now = loop.nanoTime();
        Windows windows = windows(loop, now);
        Totals totals = new Totals();
        for (Window window : new Window[] {windows.previous, windows.current}) {
            totals.add(window.clients.all(), window.reads.all(), now - window.beganNanos);
        }
        return totals;
    }

    /** A copy, so that a table does not hold on to the request. */
    static Bytes cut(Bytes key) {
        return key.slice(0, Math.min(key.length(), TEXT_MAX)).compact();
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_MAX));
    }
}
