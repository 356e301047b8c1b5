package io.binnacle.toolkit.restore;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.WriteOrder;
import io.binnacle.base.Bytes;
import io.binnacle.base.Threads;
import io.binnacle.client.etcd.Rpc;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes keys to the live cluster, each only if it is still as the diff saw it. A transaction that fails its guards or
 * the server's limits is halved until the keys at fault stand alone.
 */
final class GuardedWrites {
    /** Both are within etcd's default limits. */
    private static final int TXN_GUARDS_MAX = 128;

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
    /** Guards every transaction; null if the write does not depend on the controllers. */
    private ControllerLease.@Nullable Stopped stopped;

    private int batchGuards;
    private long batchBytes;
    private long written;

    /** {@code skips} is told each key that was not written, and why, and {@code revisions} each that was made. */
    GuardedWrites(
            LiveCluster cluster,
            PutBack.Ttls ttls,
            BiConsumer<Bytes, String> skips,
            LongConsumer revisions,
            ControllerLease.@Nullable Stopped stopped) {
        this.stopped = stopped;
        this.cluster = cluster;
        this.ttls = ttls;
        this.skips = skips;
        this.revisions = revisions;
    }

    /**
     * Adds the write that leads from the live state to the other, for a later {@link #apply}. If the value is copied
     * from another key, that {@code original} must not change either.
     */
    static void spool(Difference difference, Bytes original, WriteOrder order) throws IOException {
        ByteString key = LiveCluster.wire(difference.key());
        KeyValue live = difference.from();
        KeyValue past = difference.to();
        RequestOp.Builder write = RequestOp.newBuilder();
        if (past == null) {
            write.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        } else {
            write.setRequestPut(PutRequest.newBuilder()
                    .setKey(key)
                    .setValue(LiveCluster.wire(past.value()))
                    .setLease(past.lease()));
        }
        TxnRequest.Builder txn = TxnRequest.newBuilder()
                .addCompare(LiveCluster.guard(difference.key(), modRevision(live)))
                .addSuccess(write);
        if (!original.equals(difference.key())) txn.addCompare(LiveCluster.guard(original, modRevision(past)));
        order.add(
                difference.key(),
                past == null ? null : past.value(),
                txn.build().toByteArray());
    }

    private static long modRevision(@Nullable KeyValue seen) {
        return seen == null ? 0 : seen.modRevision();
    }

    /** Sends spooled writes. */
    void apply(WriteOrder spooled) throws IOException {
        int guardsMax = TXN_GUARDS_MAX - (stopped == null ? 0 : 1);
        spooled.forEach(bytes -> {
            TxnRequest write = TxnRequest.parseFrom(bytes);
            if (batchGuards + write.getCompareCount() > guardsMax || batchBytes + bytes.length > TXN_BYTES_MAX) {
                send(batch);
                batch.clear();
                batchGuards = 0;
                batchBytes = 0;
            }
            batch.add(write);
            batchGuards += write.getCompareCount();
            batchBytes += bytes.length;
        });
        send(batch);
    }

    /** How many writes have taken effect. */
    long written() {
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
            boolean copies = txn.getCompareCount() > writes.size();
            if (stopped != null) txn.addCompare(LiveCluster.guard(stopped.key(), stopped.modRevision()));
            TxnResponse response = commit(txn.build());
            if (!response.getSucceeded()) {
                if (stopped != null && modRevision(cluster.get(stopped.key())) != stopped.modRevision())
                    throw new IOException("kube-controller-manager has started again");
                return (copies ? "it or its original" : "it") + " changed after the diff";
            }
            revisions.accept(response.getHeader().getRevision());
            if (stopped != null)
                stopped = after(stopped, writes, response.getHeader().getRevision());
            return null;
        } catch (LiveCluster.Failed e) {
            if (REFUSALS.stream().anyMatch(e.description()::contains)) return e.description();
            if (e.isForbidden() || e.description().contains("database space exceeded")) throw e;
            throw new IOException(
                    e.getMessage() + "; the next " + writes.size() + " keys may have been written too", e);
        }
    }

    /** The plan may write the Lease itself. */
    private static ControllerLease.Stopped after(ControllerLease.Stopped seen, List<TxnRequest> writes, long revision) {
        ByteString key = LiveCluster.wire(seen.key());
        for (TxnRequest write : writes) {
            if (write.getCompare(0).getKey().equals(key))
                return new ControllerLease.Stopped(
                        seen.key(), write.getSuccess(0).hasRequestPut() ? revision : 0);
        }
        return seen;
    }

    /** An interruption takes effect between transactions, since an undo must know the revision of each. */
    private TxnResponse commit(TxnRequest txn) throws IOException {
        if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
        CompletableFuture<TxnResponse> response = new CompletableFuture<>();
        Threads.platform("write", (_, bug) -> response.completeExceptionally(bug))
                .daemon()
                .start(() -> {
                    try {
                        response.complete(cluster.call(Rpc.txn(), txn));
                    } catch (LiveCluster.Failed failure) {
                        response.completeExceptionally(failure);
                    }
                });
        try {
            return response.join();
        } catch (CompletionException thrown) {
            if (thrown.getCause() instanceof LiveCluster.Failed failure) throw failure;
            throw thrown;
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
