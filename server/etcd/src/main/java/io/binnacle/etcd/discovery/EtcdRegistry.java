package io.binnacle.etcd.discovery;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A registry backed by an ordinary etcd. */
record EtcdRegistry(Client client, long requestNanos) implements Registry {

    @Override
    public @Nullable String value(String key) throws RpcFailure {
        RangeResponse response = range(RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)));
        return response.getKvsCount() == 0
                ? null
                : response.getKvs(0).getValue().toStringUtf8();
    }

    @Override
    public Entries entries(String prefix) throws RpcFailure {
        RangeResponse response = range(KeyRanges.under(ByteString.copyFromUtf8(prefix)));
        return new Entries(
                response.getKvsList().stream().map(EtcdRegistry::entry).toList(),
                response.getHeader().getRevision());
    }

    private RangeResponse range(RangeRequest.Builder request) throws RpcFailure {
        return client.unary(Rpc.range(), request.build(), requestNanos);
    }

    @Override
    public void put(String key, String value) throws RpcFailure {
        PutRequest request = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        client.unary(Rpc.put(), request, requestNanos);
    }

    @Override
    public void follow(String prefix, long from, Predicate<Entry> enough) throws RpcFailure, InterruptedException {
        try (var watch = client.stream(Rpc.watch(), false, Client.FOREVER, Client.FOREVER)) {
            watch.send(WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder()
                            .setKey(ByteString.copyFromUtf8(prefix))
                            .setRangeEnd(KeyRanges.prefixEnd(ByteString.copyFromUtf8(prefix)))
                            .setStartRevision(from))
                    .build());
            for (WatchResponse reply = watch.next(); reply != null && !reply.getCanceled(); reply = watch.next()) {
                for (Event event : reply.getEventsList()) {
                    if (enough.test(entry(event.getKv()))) return;
                }
            }
            throw new RpcFailure(Code.UNAVAILABLE, "the watch has ended");
        }
    }

    private static Entry entry(KeyValue pair) {
        return new Entry(pair.getKey().toStringUtf8(), pair.getValue().toStringUtf8(), pair.getCreateRevision());
    }
}
