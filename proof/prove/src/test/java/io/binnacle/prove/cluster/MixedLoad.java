package io.binnacle.prove.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.LockResponse;
import io.binnacle.api.v3lockpb.UnlockRequest;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.wire.Exchange;
import io.binnacle.prove.wire.Http1;
import io.binnacle.prove.wire.OpenCall;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * One client's rounds of every kind of request. Each step takes any connection, and must see what the step before it
 * has done through another. Each write changes one key. Not thread-safe.
 *
 * @param name a key that no other client uses
 * @param ports the members' client ports
 */
record MixedLoad(String name, List<EtcdClient> connections, List<Integer> ports, Random random) {

    static final String ROOT = "root";
    static final String PASSWORD = "secret";

    /** Counts the rounds of all clients, by compare-and-swap. */
    static final String SWAPPED = "swapped";

    /** Counts them too, by a read and a plain put under a lock. */
    static final String LOCKED = "locked";

    private static final long TTL_SECONDS = 600;
    private static final Duration RESPONSE_MAX = Duration.ofSeconds(30);

    void round(int number) throws IOException {
        long lease = any().grant(0, TTL_SECONDS).orThrow().getID();
        putWatched(lease);
        renew(lease);
        addBySwap();
        addUnderLock(lease);
        any().revoke(lease).orThrow();
        assertThat(any().get(name).orThrow().getKvsList()).isEmpty();
        putAsJson(name + "-" + number);
    }

    private EtcdClient any() {
        return connections.get(random.nextInt(connections.size()));
    }

    /** The watcher may be the first of its event loop, and must get the very next event. */
    private void putWatched(long lease) {
        EtcdClient watching = any();
        var create = Kv.watch(name).addFilters(WatchCreateRequest.FilterType.NODELETE);
        long from = any().get(name).orThrow().getHeader().getRevision() + 1;
        OpenCall watch = watching.watch(create.setStartRevision(from));
        long written = any().write(Kv.put(name, "").setLease(lease));
        assertThat(watch.message(WatchResponse.parser(), RESPONSE_MAX).getCreated())
                .isTrue();
        assertThat(watch.message(WatchResponse.parser(), RESPONSE_MAX).getEventsList())
                .extracting(event -> event.getKv().getModRevision())
                .containsExactly(written);
        watch.cancel();
    }

    private void renew(long lease) {
        assertThat(any().renew(lease)).isEqualTo(TTL_SECONDS);
        assertThat(any().timeToLive(lease).orThrow().getKeysList()).containsExactly(Kv.bytes(name));
    }

    /** Each failed attempt is another client's success, so they are bounded. */
    private void addBySwap() {
        boolean swapped = false;
        while (!swapped) {
            KeyValue read = any().get(SWAPPED).orThrow().getKvs(0);
            var unchanged = Kv.unchanged(SWAPPED, read.getModRevision());
            var swap = Kv.txn(Kv.op(Kv.put(SWAPPED, plusOne(read)))).addCompare(unchanged);
            swapped = any().txn(swap.build()).orThrow().getSucceeded();
        }
    }

    private void addUnderLock(long lease) {
        var lock = LockRequest.newBuilder().setName(Kv.bytes("lock")).setLease(lease);
        LockResponse held = any().call(lock.build(), LockResponse.parser()).orThrow();
        any().put(LOCKED, plusOne(any().get(LOCKED).orThrow().getKvs(0))).orThrow();
        any().call(UnlockRequest.newBuilder().setKey(held.getKey())).orThrow();
    }

    private static String plusOne(KeyValue counter) {
        return Long.toString(Long.parseLong(counter.getValue().toStringUtf8()) + 1);
    }

    /** Uses a token on a new connection as soon as it has been issued. */
    private void putAsJson(String key) throws IOException {
        String token = any().authenticate(ROOT, PASSWORD).orThrow().getToken();
        String text = Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
        post(token, "/v3/kv/put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(text, text));
        assertThat(post(token, "/v3/kv/range", "{\"key\":\"%s\"}".formatted(text)))
                .contains("\"version\":\"1\",\"value\":\"" + text + "\"");
    }

    private String post(String token, String path, String body) throws IOException {
        int port = ports.get(random.nextInt(ports.size()));
        Exchange answer = Http1.exchange(
                port, "POST", path, Map.of("Authorization", token), body.getBytes(StandardCharsets.UTF_8));
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return answer.text();
    }
}
