package io.binnacle.etcdctl;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.command.CommandFailure;
import org.jspecify.annotations.Nullable;

/** Watches a named election's leaders and their proposals. */
final class LeaderWatch {

    /** Notified of each leader and each of its new proposals. */
    interface Listener {
        void leads(ResponseHeader header, KeyValue leader) throws CommandFailure;
    }

    private final Client client;
    private final ByteString prefix;
    private final Listener listener;
    private KeyValue lastReported = KeyValue.getDefaultInstance();

    LeaderWatch(Client client, String name, Listener listener) {
        this.client = client;
        this.prefix = KeyRanges.bytes(name + "/");
        this.listener = listener;
    }

    /**
     * Reports one leader until its key is deleted or the watch is compacted. The next call then rereads the current
     * state.
     */
    void next() throws RpcFailure, CommandFailure, InterruptedException {
        RangeRequest oldest = KeyRanges.under(prefix)
                .setLimit(1)
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .build();
        RangeResponse found = client.unary(Rpc.range(), oldest, Client.FOREVER);
        long revision = found.getHeader().getRevision();
        if (found.getKvsCount() > 0) {
            KeyValue leader = found.getKvs(0);
            if (!leader.equals(lastReported)) tell(found.getHeader(), leader);
            follow(leader.getKey(), revision + 1);
            return;
        }
        KeyValue first = awaitLeader(revision + 1);
        if (first != null) follow(first.getKey(), first.getModRevision() + 1);
    }

    private void tell(ResponseHeader header, KeyValue leader) throws CommandFailure {
        listener.leads(header, leader);
        lastReported = leader;
    }

    /** Reports and returns the first put under the election name; null if the watch is compacted. */
    private @Nullable KeyValue awaitLeader(long revision) throws RpcFailure, CommandFailure, InterruptedException {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(prefix)
                .setRangeEnd(KeyRanges.prefixEnd(prefix))
                .setStartRevision(revision)
                .build();
        try (Watcher watcher = Watcher.patient(client, request)) {
            for (WatchResponse reply = watcher.next(); reply != null; reply = watcher.next()) {
                if (reply.getCompactRevision() != 0) return null;
                for (Event event : reply.getEventsList()) {
                    if (event.getType() != Event.EventType.PUT) continue;
                    tell(reply.getHeader(), event.getKv());
                    return event.getKv();
                }
            }
        }
        throw Exits.error("elect: observer lost");
    }

    private void follow(ByteString key, long revision) throws RpcFailure, CommandFailure, InterruptedException {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(key)
                .setStartRevision(revision)
                .build();
        try (Watcher watcher = Watcher.patient(client, request)) {
            for (WatchResponse reply = watcher.next(); reply != null; reply = watcher.next()) {
                if (reply.getCompactRevision() != 0) return;
                for (Event event : reply.getEventsList()) {
                    if (event.getType() == Event.EventType.DELETE) return;
                    tell(reply.getHeader(), event.getKv());
                }
            }
        }
        throw Exits.error("elect: observer lost");
    }
}
