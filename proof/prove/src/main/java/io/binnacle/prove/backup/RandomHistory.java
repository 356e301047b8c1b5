package io.binnacle.prove.backup;

import com.google.protobuf.Message;
import io.binnacle.api.etcdserverpb.AuthRoleAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.HashKVResponse;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.client.Kv;
import io.binnacle.prove.client.Methods;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;

/**
 * Changes a cluster at random and notes its HashKV after each step. A call that fails is repeated; it does no harm if
 * it then takes effect twice, since only the server's word counts. Not thread-safe.
 */
final class RandomHistory implements AutoCloseable {
    static final int TXN_OPS_MAX = 500;
    private static final int WIDE_KEYS = 50_000;
    private static final int LARGE_VALUE_BYTES = 1_500_000;
    private static final int LONG_LEASE_SECONDS = 36_000;

    /** What the server said about a revision while it was the newest. */
    record Moment(long revision, long compactRevision, int hash) {}

    private final EtcdClient client;
    private final Random random;
    private final NavigableMap<Long, Moment> moments = new TreeMap<>();
    private final List<Long> leases = new ArrayList<>();
    private final List<Long> shortLeases = new ArrayList<>();

    RandomHistory(String address, long seed) {
        this.client = new EtcdClient(address, "");
        this.random = new Random(seed);
    }

    EtcdClient client() {
        return client;
    }

    NavigableMap<Long, Moment> moments() {
        return moments;
    }

    /** Takes some ordinary steps, of which the last makes a revision. */
    Moment steps(int count) {
        for (int step = 1; step < count; step++) {
            switch (random.nextInt(12)) {
                case 0 -> leases.add(grant(LONG_LEASE_SECONDS + random.nextInt(1000)));
                case 1 -> revoke(leases);
                case 2 -> shortLease();
                case 3 -> deletePrefix("k/" + random.nextInt(10));
                case 4, 5 -> transaction(random.nextInt(2, random.nextBoolean() ? 10 : TXN_OPS_MAX));
                default -> put(randomPut("k/" + random.nextInt(50)));
            }
            note();
        }
        put(Kv.put("anchor", "").setValue(Kv.noise(random, 8)));
        return note();
    }

    /** Writes 50,000 keys and deletes them in one revision. Returns the moments before and after. */
    List<Moment> wideDelete() {
        for (int from = 0; from < WIDE_KEYS; from += TXN_OPS_MAX) {
            var txn = Kv.puts(from, from + TXN_OPS_MAX, key -> Kv.put("wide/" + key, ""));
            EtcdClient.await("a transaction", () -> client.txn(txn.build()));
        }
        Moment before = note();
        deletePrefix("wide/");
        return List.of(before, note());
    }

    /** Writes values of 1.5 MB, enough for a watch that comes later to need fragments. Returns a moment with one. */
    Moment largeValues() {
        for (int i = 0; i < 2; i++) put(Kv.put("large", "").setValue(Kv.noise(random, LARGE_VALUE_BYTES)));
        Moment moment = note();
        deletePrefix("large");
        return moment;
    }

    void addUser() {
        String name = "u" + Long.toHexString(random.nextLong());
        call(AuthRoleAddRequest.newBuilder().setName(name), "already exists");
        call(AuthUserAddRequest.newBuilder().setName(name).setPassword(name), "already exists");
        call(AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(name), "already exists");
    }

    /** Compacts below the newest revision, whose hash thereby changes. */
    void compact(long revision) {
        moments.remove(steps(1).revision());
        call(Kv.compact(revision).setPhysical(true), "has been compacted");
        note();
    }

    void defragment() {
        EtcdClient.await("a defragmentation", () -> client.defragment());
    }

    /** Ends the leases that could expire, so that the cluster stays as it is. */
    void calm() {
        while (!shortLeases.isEmpty()) revoke(shortLeases);
    }

    private Moment note() {
        long revision = client.awaitReads();
        HashKVResponse hash = EtcdClient.await("a hash", () -> client.hashKv(revision));
        Moment moment = new Moment(revision, hash.getCompactRevision(), hash.getHash());
        moments.put(revision, moment);
        return moment;
    }

    private void transaction(int operations) {
        TxnRequest.Builder txn = Kv.txn();
        for (int i = 0; i < operations; i++) {
            txn.addSuccess(random.nextInt(4) == 0 ? Kv.op(Kv.delete("k/" + i)) : Kv.op(randomPut("k/" + i)));
        }
        EtcdClient.await("a transaction", () -> client.txn(txn.build()));
    }

    private PutRequest.Builder randomPut(String key) {
        PutRequest.Builder put = Kv.put(key, "").setValue(Kv.noise(random, random.nextInt(100)));
        if (random.nextInt(10) == 0) put.setKey(Kv.bytes(key + "/").concat(Kv.noise(random, 3)));
        return leases.isEmpty() || random.nextInt(3) > 0
                ? put
                : put.setLease(leases.get(random.nextInt(leases.size())));
    }

    private void put(PutRequest.Builder put) {
        EtcdClient.await("a put", () -> client.put(put.build()));
    }

    private void deletePrefix(String prefix) {
        EtcdClient.await("a deletion", () -> client.call(Kv.delete(prefix, prefix + "~")));
    }

    private void shortLease() {
        long lease = grant(1);
        shortLeases.add(lease);
        call(Kv.put("short/" + lease, "x").setLease(lease), "lease not found");
    }

    private long grant(long seconds) {
        long id = random.nextLong(1, Long.MAX_VALUE);
        call(Kv.grant(id, seconds), "already exists");
        return id;
    }

    private void revoke(List<Long> from) {
        if (from.isEmpty()) return;
        call(Kv.revoke(from.remove(random.nextInt(from.size()))), "lease not found");
    }

    /** Repeats a call until it succeeds, or is refused with words that mean there is nothing left to do. */
    private void call(Message.Builder request, String done) {
        Waiting.until(Methods.path(request), Duration.ofMinutes(2), () -> {
            return !(client.call(request) instanceof CallResult.Failed<?>(int _, String why)) || why.contains(done);
        });
    }

    @Override
    public void close() {
        client.close();
    }
}
