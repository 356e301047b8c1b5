package io.binnacle.sim.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Generates one client's requests. All are valid in etcd, and every value identifies its writer. */
final class Requests {

    /** Slightly below the limit on operations per transaction. */
    private static final int MANY_MAX = 120;

    private final Records records;
    private final Keys keys;
    private final Mixture mixture;
    private final int client;
    private final SplittableRandom random;
    private int values;

    Requests(Records records, Keys keys, Mixture mixture, int client, SplittableRandom random) {
        this.records = records;
        this.keys = keys;
        this.mixture = mixture;
        this.client = client;
        this.random = random;
    }

    PutRequest put() {
        PutRequest.Builder put = put(keys.key(random));
        if (random.nextInt(12) == 0) put.clearValue().setIgnoreValue(true);
        if (random.nextInt(12) == 0) put.clearLease().setIgnoreLease(true);
        return put.build();
    }

    private PutRequest.Builder put(ByteString key) {
        PutRequest.Builder put = PutRequest.newBuilder().setKey(key);
        int padding = random.nextInt(60) == 0 ? random.nextInt(12_000) : random.nextInt(120);
        put.setValue(ByteString.copyFromUtf8("c" + client + "-" + values++ + "-" + "x".repeat(padding)));
        if (random.nextInt(6) == 0) put.setPrevKv(true);
        long lease = random.nextInt(5) == 0 ? records.someLease(random) : 0;
        if (lease != 0) put.setLease(lease);
        return put;
    }

    /** Streamed ranges use neither sorting nor filters. */
    RangeRequest range(boolean stream) {
        RangeRequest.Builder range = RangeRequest.newBuilder();
        if (random.nextInt(3) == 0) {
            Keys.Range wide = keys.range(random);
            range.setKey(wide.from()).setRangeEnd(wide.to());
            if (random.nextInt(3) == 0) range.setLimit(1 + random.nextInt(6));
            if (random.nextInt(6) == 0) range.setCountOnly(true);
            if (random.nextInt(6) == 0) range.setKeysOnly(true);
            if (!stream && random.nextInt(4) == 0) sort(range);
            if (!stream && random.nextInt(6) == 0) bound(range);
        } else {
            range.setKey(keys.key(random));
        }
        if (random.nextInt(4) == 0) range.setSerializable(true);
        if (random.nextInt(6) == 0) range.setRevision(Math.max(1, records.seenRevision() - random.nextInt(60)));
        return range.build();
    }

    private void sort(RangeRequest.Builder range) {
        range.setSortTargetValue(random.nextInt(5)).setSortOrderValue(1 + random.nextInt(2));
    }

    private void bound(RangeRequest.Builder range) {
        long revision = revision();
        switch (random.nextInt(4)) {
            case 0 -> range.setMinModRevision(revision);
            case 1 -> range.setMaxModRevision(revision);
            case 2 -> range.setMinCreateRevision(revision);
            default -> range.setMaxCreateRevision(revision);
        }
    }

    private long revision() {
        return Math.max(1, records.seenRevision() - random.nextInt(200));
    }

    DeleteRangeRequest delete() {
        DeleteRangeRequest.Builder delete = DeleteRangeRequest.newBuilder();
        if (random.nextInt(5) == 0) {
            Keys.Range wide = keys.range(random);
            delete.setKey(wide.from()).setRangeEnd(wide.to());
        } else {
            delete.setKey(keys.key(random));
        }
        if (random.nextInt(4) == 0) delete.setPrevKv(true);
        return delete.build();
    }

    /** {@code modRevision} is a revision that this client has read. */
    TxnRequest txn(long modRevision) {
        if (random.nextInt(mixture.manyEvery()) == 0) return many();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int place = keys.place(random);
        for (int compares = random.nextInt(3); compares >= 0; compares--) {
            if (random.nextInt(4) > 0) txn.addCompare(compare(keys.at(place), modRevision));
        }
        int kind = random.nextInt(12);
        if (kind == 0) return txn.build(); // comparisons only
        addOps(kind < 3, place, txn::addSuccessBuilder);
        if (random.nextInt(3) > 0) addOps(kind < 3, place, txn::addFailureBuilder);
        return txn.build();
    }

    /** Puts many adjacent keys at once. */
    private TxnRequest many() {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int first = random.nextInt(keys.count());
        int count = Math.min(keys.count(), 1 + random.nextInt(MANY_MAX));
        for (int at = 0; at < count; at++) {
            PutRequest.Builder put = PutRequest.newBuilder()
                    .setKey(keys.at(first + at))
                    .setValue(ByteString.copyFromUtf8("m" + client + "-" + values++));
            txn.addSuccess(RequestOp.newBuilder().setRequestPut(put));
        }
        return txn.build();
    }

    private Compare compare(ByteString key, long modRevision) {
        Compare.Builder compare = Compare.newBuilder().setKey(key);
        if (random.nextInt(6) == 0) {
            Keys.Range wide = keys.range(random);
            compare.setKey(wide.from()).setRangeEnd(wide.to());
        }
        switch (random.nextInt(8)) {
            case 0, 1 -> compare.setTarget(Compare.CompareTarget.MOD).setModRevision(modRevision);
            case 2, 3 ->
                compare.setTarget(Compare.CompareTarget.CREATE)
                        .setCreateRevision(random.nextBoolean() ? 0 : revision());
            case 4 -> compare.setTarget(Compare.CompareTarget.VERSION).setVersion(random.nextInt(4));
            case 5 -> compare.setTarget(Compare.CompareTarget.LEASE).setLease(records.someLease(random));
            default ->
                compare.setTarget(Compare.CompareTarget.VALUE)
                        .setValue(ByteString.copyFromUtf8("c" + random.nextInt(1, 30)));
        }
        return compare.setResultValue(random.nextInt(4)).build();
    }

    /** A nested transaction on a separate key, so that earlier operations cannot affect its comparison. */
    private TxnRequest inner(ByteString key) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(0);
        txn.addSuccessBuilder().setRequestPut(put(key));
        txn.addFailureBuilder().getRequestDeleteRangeBuilder().setKey(key);
        return txn.build();
    }

    /** Adds operations without touching any key twice, which etcd would reject. */
    private void addOps(boolean readsOnly, int place, Supplier<RequestOp.Builder> added) {
        if (readsOnly || random.nextBoolean())
            added.get().getRequestRangeBuilder().setKey(keys.at(place));
        if (readsOnly) return;
        int puts = 1 + random.nextInt(3);
        for (int put = 0; put < puts; put++) added.get().setRequestPut(put(keys.at(place + put)));
        if (random.nextInt(4) == 0) added.get().getRequestDeleteRangeBuilder().setKey(keys.at(place + puts));
        if (random.nextInt(6) == 0) added.get().setRequestTxn(inner(keys.at(place + puts + 1)));
    }
}
