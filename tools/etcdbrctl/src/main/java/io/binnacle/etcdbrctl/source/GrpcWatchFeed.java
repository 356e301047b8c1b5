package io.binnacle.etcdbrctl.source;

import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.Wire;
import io.binnacle.archive.format.Change;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A watch over a connection of its own. */
final class GrpcWatchFeed implements WatchFeed {
    /** Delays the time of an event by about this much, and bounds the wake-ups at any write rate. */
    private static final int GATHER_MILLIS = 10;
    /** Lets the connection deliver the rest of what it gathered, instead of waking the reader for each response. */
    private static final long SETTLE_NANOS = 1_000_000;

    private static final int CANCELED = 4 << 3 | Wire.VARINT;
    private static final int COMPACT_REVISION = 5 << 3 | Wire.VARINT;
    private static final int CANCEL_REASON = 6 << 3 | Wire.BYTES;
    private static final int FRAGMENT = 7 << 3 | Wire.VARINT;
    private static final int EVENT = 11 << 3 | Wire.BYTES;
    private static final int EVENT_TYPE = 1 << 3 | Wire.VARINT;
    private static final int EVENT_PAIR = 2 << 3 | Wire.BYTES;

    private final ClusterConnection cluster;
    private final Client client;
    private final Client.Stream<WatchRequest, WatchResponse> stream;

    private GrpcWatchFeed(ClusterConnection cluster, Client client, long revision)
            throws RpcFailure, IOException, InterruptedException {
        this.cluster = cluster;
        this.client = client;
        WatchCreateRequest.Builder all = WatchCreateRequest.newBuilder()
                .setKey(KeyRanges.ZERO)
                .setRangeEnd(KeyRanges.ZERO)
                .setStartRevision(revision)
                .setFragment(true);
        try {
            stream = client.stream(Rpc.watch(), true, cluster.callNanos(), Client.FOREVER);
            stream.send(WatchRequest.newBuilder().setCreateRequest(all).build());
            if (next(cluster.callNanos()) == null) throw new RpcFailure(Code.UNAVAILABLE, "the watch did not start");
        } catch (RpcFailure | IOException | InterruptedException e) {
            client.close();
            throw e;
        }
    }

    /** Returns once the member has confirmed the watch. */
    static WatchFeed open(ClusterConnection cluster, long revision) throws IOException, InterruptedException {
        try {
            return new GrpcWatchFeed(cluster, cluster.connect(GATHER_MILLIS), revision);
        } catch (RpcFailure e) {
            throw new IOException(cluster.explain(e), e);
        }
    }

    @Override
    public @Nullable Response next(long nanos) throws IOException, InterruptedException {
        if (!stream.await(0)) {
            if (!stream.await(nanos)) return null;
            LockSupport.parkNanos(SETTLE_NANOS);
        }
        try {
            byte[] message = stream.nextEncoded();
            if (message == null) throw new RpcFailure(Code.UNAVAILABLE, "the watch ended");
            return decode(new ProtoReader(Bytes.of(message)));
        } catch (RpcFailure e) {
            throw new IOException(cluster.explain(e), e);
        } catch (ProtoFormatException e) {
            throw new IOException(cluster.explain(new RpcFailure(Code.INTERNAL, "malformed watch response")), e);
        }
    }

    private static Response decode(ProtoReader reader) throws Compacted, RpcFailure {
        List<Change> changes = new ArrayList<>();
        boolean fragment = false;
        boolean canceled = false;
        long compactRevision = 0;
        String reason = "no reason given";
        for (int tag; (tag = reader.next()) != 0; ) {
            switch (tag) {
                case EVENT -> changes.add(change(new ProtoReader(reader.bytes())));
                case FRAGMENT -> fragment = reader.bool();
                case CANCELED -> canceled = reader.bool();
                case COMPACT_REVISION -> compactRevision = reader.varint();
                case CANCEL_REASON -> reason = reader.utf8();
                default -> reader.skip(tag);
            }
        }
        if (compactRevision != 0) throw new Compacted(compactRevision);
        if (canceled) throw new RpcFailure(Code.CANCELLED, "the watch was canceled: " + reason);
        return new Response(changes, fragment);
    }

    private static Change change(ProtoReader event) {
        boolean delete = false;
        Bytes pair = Bytes.EMPTY;
        for (int tag; (tag = event.next()) != 0; ) {
            switch (tag) {
                case EVENT_TYPE -> delete = event.bool();
                case EVENT_PAIR -> pair = event.bytes();
                default -> event.skip(tag);
            }
        }
        return new Change(delete, KeyValue.decode(pair), 0);
    }

    @Override
    public void close() {
        client.close();
    }
}
