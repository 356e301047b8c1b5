package io.binnacle.toolkit.restore;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.WriteOrder;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Rpc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes keys to the live cluster, each only if it is still as the diff saw it. A transaction that fails its guards or
 * the server's limits is halved until the keys at fault stand alone.
 */
final class GuardedWrites {
    /** Both are within etcd's default limits. */
    private static final int TXN_KEYS_MAX = 128;

    private static final int TXN_BYTES_MAX = 1 << 20;

    /** Parts of the errors that say that nothing was written, and that a smaller transaction may succeed. */
    private static final List<String> REFUSALS = List.of(
            "too many operations in txn request",
            "request is too large",
            "message larger than max",
            "requested lease not found");

    private final LiveCluster cluster;
    private final PutBack.Ttls ttls;
    private final BiConsumer<Bytes, String> skips;
    private final List<TxnRequest> batch = new ArrayList<>();
    private final LongConsumer revisions;
    private long batchBytes;
    private long written;

    /** {@code skips} is told each key that was not written, and why, and {@code revisions} each that was made. */
    GuardedWrites(LiveCluster cluster, PutBack.Ttls ttls, BiConsumer<Bytes, String> skips, LongConsumer revisions) {
        this.cluster = cluster;
        this.ttls = ttls;
        this.skips = skips;
        this.revisions = revisions;
    }

    /** Adds the write that leads from the live state to the other, for a later {@link #apply}. */
    static void spool(Difference difference, WriteOrder order) throws IOException {
        ByteString key = LiveCluster.wire(difference.key());
        KeyValue live = difference.from();
        KeyValue past = difference.to();
        Compare.Builder guard = Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(live == null ? 0 : live.modRevision());
        RequestOp.Builder write = RequestOp.newBuilder();
        if (past == null) {
            write.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        } else {
            write.setRequestPut(PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(LiveCluster.wire(past.value()))
                    .setLease(past.lease()));
        }
        TxnRequest txn =
                TxnRequest.newBuilder().addCompare(guard).addSuccess(write).build();
        order.add(difference.key(), past == null ? null : past.value(), txn.toByteArray());
    }

    /** Sends spooled writes, and returns how many took effect. */
    long apply(WriteOrder spooled) throws IOException {
        spooled.forEach(write -> {
            if (batch.size() == TXN_KEYS_MAX || batchBytes + write.length > TXN_BYTES_MAX) {
                send(batch);
                batch.clear();
                batchBytes = 0;
            }
            batch.add(TxnRequest.parseFrom(write));
            batchBytes += write.length;
        });
        send(batch);
        return written;
    }

    private void send(List<TxnRequest> writes) throws IOException {
        if (writes.isEmpty()) return;
        String refusal = attempt(writes);
        if (refusal == null) {
            written += writes.size();
        } else if (writes.size() == 1) {
            skips.accept(Bytes.of(writes.getFirst().getCompare(0).getKey().toByteArray()), refusal);
        } else {
            send(writes.subList(0, writes.size() / 2));
            send(writes.subList(writes.size() / 2, writes.size()));
        }
    }

    /** Returns why nothing was written, or null if everything was. */
    private @Nullable String attempt(List<TxnRequest> writes) throws IOException {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        Set<Long> leases = new HashSet<>();
        try {
            for (TxnRequest write : writes) {
                txn.mergeFrom(write);
                long lease = write.getSuccess(0).getRequestPut().getLease();
                if (lease != 0 && leases.add(lease)) ensure(lease);
            }
            TxnResponse response = cluster.call(Rpc.txn(), txn.build());
            if (!response.getSucceeded()) return "it changed after the diff";
            revisions.accept(response.getHeader().getRevision());
            return null;
        } catch (LiveCluster.Failed e) {
            if (REFUSALS.stream().anyMatch(e.description()::contains)) return e.description();
            throw new IOException(
                    e.getMessage() + "; at least " + written + " keys were written: run the command again for the rest",
                    e);
        }
    }

    private void ensure(long lease) throws IOException {
        try {
            cluster.call(
                    Rpc.leaseGrant(),
                    LeaseGrantRequest.newBuilder()
                            .setID(lease)
                            .setTTL(ttls.of(lease))
                            .build());
        } catch (LiveCluster.Failed e) {
            if (!e.description().endsWith("lease already exists")) throw e;
        }
    }
}
