package io.binnacle.prove.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.authpb.Permission;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;

/**
 * A seeded stream of state-changing requests of all kinds. Lives as long as its history, across servers. Not
 * thread-safe.
 */
public final class RandomWrites {
    private static final int KEYS = 40;
    private static final int VALUE_BYTES_MAX = 3000;
    private static final int LEASE_SECONDS = 36_000; // longer than any history, so none expires

    private final Random random;
    private final List<Long> leases = new ArrayList<>();
    private long revision = 1;
    private long compacted;
    private long nextLease = 1000;
    private int users;

    /** The same seed gives the same requests. */
    public RandomWrites(long seed) {
        random = new Random(seed);
    }

    /** Sends the given number of requests, among them changes of users and roles. */
    public void run(EtcdClient client, int requests) {
        run(client, requests, _ -> {});
    }

    /** Also announces the revision of each compaction before requesting it. */
    public void run(EtcdClient client, int requests, LongConsumer beforeCompaction) {
        for (int i = 0; i < requests; i++) {
            int dice = random.nextInt(100);
            if (dice < 55) {
                revision = client.write(put());
            } else if (dice < 68) {
                revision = client.write(delete());
            } else if (dice < 84) {
                revision = client.write(txn());
            } else if (dice < 90) {
                lease(client);
            } else if (dice < 93 && revision - compacted > 20) {
                compacted = compacted + 1 + random.nextLong(revision - compacted - 10);
                beforeCompaction.accept(compacted);
                client.compact(compacted, random.nextBoolean()).orThrow();
            } else if (dice < 94) {
                client.defragment().orThrow();
            } else if (dice < 97) {
                authRecords(client);
            }
        }
    }

    private ByteString key() {
        return ByteString.copyFromUtf8("key" + random.nextInt(KEYS));
    }

    private PutRequest.Builder put() {
        int length = random.nextInt(10) == 0 ? random.nextInt(VALUE_BYTES_MAX) : random.nextInt(40);
        ByteString value = Kv.noise(random, length);
        PutRequest.Builder put = PutRequest.newBuilder().setKey(key()).setValue(value);
        if (!leases.isEmpty() && random.nextInt(4) == 0) put.setLease(leases.get(random.nextInt(leases.size())));
        return put;
    }

    private DeleteRangeRequest.Builder delete() {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder().setKey(key());
        if (random.nextInt(8) == 0) {
            // a no-op if the key sorts after the range end
            delete.setRangeEnd(ByteString.copyFromUtf8("key3"));
        }
        return delete;
    }

    private TxnRequest.Builder txn() {
        Compare compare = Compare.newBuilder()
                .setKey(key())
                .setTarget(Compare.CompareTarget.VERSION)
                .setResult(Compare.CompareResult.GREATER)
                .setVersion(random.nextInt(3))
                .build();
        TxnRequest.Builder txn = TxnRequest.newBuilder().addCompare(compare);
        int first = random.nextInt(KEYS);
        for (int i = 0; i < 1 + random.nextInt(3); i++) { // distinct keys: a txn may put each key only once
            txn.addSuccess(Kv.op(put().setKey(Kv.bytes("key" + (first + i)))));
        }
        txn.addFailure(Kv.op(delete()));
        txn.addFailure(Kv.op(Kv.put("f", "")));
        return txn;
    }

    private void lease(EtcdClient client) {
        if (leases.size() < 3 || random.nextInt(3) > 0) {
            long id = ++nextLease;
            client.grant(id, LEASE_SECONDS).orThrow();
            leases.add(id);
        } else {
            long id = leases.remove(random.nextInt(leases.size()));
            revision = client.revoke(id).orThrow().getHeader().getRevision();
        }
    }

    private void authRecords(EtcdClient client) {
        String user = "u" + ++users;
        String role = "r" + users;
        client.addUser(user, "pw" + users).orThrow();
        client.addRole(role).orThrow();
        client.permit(role, Permission.Type.READWRITE, key().toStringUtf8(), "").orThrow();
        client.grantRole(user, role).orThrow();
    }
}
