package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import org.jspecify.annotations.Nullable;

/** A leased key under a shared prefix. The owner of the oldest key holds the lock or is the leader. */
final class Claim {
    private final Client client;
    private final ByteString prefix;
    private final ByteString key;
    private final long lease;
    private long created;
    private long revision;

    Claim(Client client, String name, long lease) {
        this.client = client;
        this.prefix = KeyRanges.bytes(name + "/");
        this.key = prefix.concat(ByteString.copyFromUtf8(Long.toHexString(lease)));
        this.lease = lease;
    }

    ByteString key() {
        return key;
    }

    /** A revision from when the claim was first held, higher than that of anything done under older claims. */
    long revision() {
        return revision;
    }

    /**
     * Puts the key and waits until no older key remains. Returns the key's state at that point, or null if it has been
     * deleted, for example because its lease ended.
     */
    @Nullable
    RangeResponse acquire(ByteString value) throws RpcFailure, InterruptedException {
        Compare absent = Compare.newBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.CREATE)
                .setCreateRevision(0)
                .build();
        RequestOp put = RequestOp.newBuilder()
                .setRequestPut(
                        PutRequest.newBuilder().setKey(key).setValue(value).setLease(lease))
                .build();
        RequestOp get = RequestOp.newBuilder()
                .setRequestRange(RangeRequest.newBuilder().setKey(key))
                .build();
        TxnResponse reply = client.unary(
                Rpc.txn(),
                TxnRequest.newBuilder()
                        .addCompare(absent)
                        .addSuccess(put)
                        .addFailure(get)
                        .build(),
                Client.FOREVER);
        revision = reply.getHeader().getRevision();
        created = reply.getSucceeded()
                ? reply.getHeader().getRevision()
                : reply.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        for (boolean waited = false; ; waited = true) { // each iteration waits out one older key
            RangeRequest older = KeyRanges.under(prefix)
                    .setLimit(1)
                    .setSortTarget(RangeRequest.SortTarget.CREATE)
                    .setSortOrder(RangeRequest.SortOrder.DESCEND)
                    .setMaxCreateRevision(created - 1)
                    .build();
            RangeResponse found = client.unary(Rpc.range(), older, Client.FOREVER);
            if (found.getKvsCount() == 0) {
                RangeResponse own = client.unary(
                        Rpc.range(), RangeRequest.newBuilder().setKey(key).build(), Client.FOREVER);
                if (waited) revision = own.getHeader().getRevision();
                return own.getKvsCount() > 0 && own.getKvs(0).getCreateRevision() == created ? own : null;
            }
            awaitDeletion(found.getKvs(0), found.getHeader().getRevision());
        }
    }

    private void awaitDeletion(KeyValue other, long revision) throws RpcFailure, InterruptedException {
        try (Watcher watcher = Watcher.patient(
                client,
                WatchCreateRequest.newBuilder()
                        .setKey(other.getKey())
                        .setStartRevision(revision)
                        .build())) {
            for (WatchResponse reply = watcher.next(); reply != null; reply = watcher.next()) {
                if (reply.getEventsList().stream().anyMatch(event -> event.getType() == Event.EventType.DELETE)) return;
            }
        }
    }

    /** Releases the claim and returns whether it still existed. */
    boolean release(long nanos) throws RpcFailure {
        return client.unary(
                                Rpc.delete(),
                                DeleteRangeRequest.newBuilder().setKey(key).build(),
                                nanos)
                        .getDeleted()
                > 0;
    }
}
