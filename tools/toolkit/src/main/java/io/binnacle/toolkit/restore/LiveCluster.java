package io.binnacle.toolkit.restore;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseHeader;
import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.Client;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Calls to the running cluster, whose failures say where they happened and what to do. Closes its client. */
public record LiveCluster(ClusterConnection cluster, Client client) implements AutoCloseable {
    /** A call failed. */
    public static final class Failed extends IOException {
        private final String description;

        private Failed(ClusterConnection cluster, RpcFailure cause) {
            super(cluster.explain(cause), cause);
            description = cause.description();
        }

        /** The server's own words. */
        String description() {
            return description;
        }

        boolean isForbidden() {
            return description.endsWith("permission denied");
        }
    }

    public LiveCluster(ClusterConnection cluster) throws Failed {
        this(cluster, connect(cluster));
    }

    private static Client connect(ClusterConnection cluster) throws Failed {
        try {
            return cluster.connect();
        } catch (RpcFailure e) {
            throw new Failed(cluster, e);
        }
    }

    <Q extends MessageLite, R extends MessageLite> R call(Method<Q, R> method, Q request) throws Failed {
        try {
            return client.unary(method, request, cluster.callNanos());
        } catch (RpcFailure e) {
            throw new Failed(cluster, e);
        }
    }

    /** The cluster's id and revision. It asks for a key, which needs no more rights than the work itself. */
    public ResponseHeader header(Bytes readableKey) throws Failed {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(readableKey.isEmpty() ? KeyRanges.ZERO : wire(readableKey))
                .setCountOnly(true)
                .build();
        return call(Rpc.range(), request).getHeader();
    }

    /** Null if the key does not exist. */
    public @Nullable KeyValue get(Bytes key) throws Failed {
        RangeResponse found =
                call(Rpc.range(), RangeRequest.newBuilder().setKey(wire(key)).build());
        return found.getKvsCount() == 0
                ? null
                : KeyValue.decode(Bytes.of(found.getKvs(0).toByteArray()));
    }

    /** Null if the key does not exist, or if the user may not read it. */
    @Nullable
    KeyValue getIfAllowed(Bytes key) throws Failed {
        return mayRead(key) ? get(key) : null;
    }

    boolean mayRead(Bytes key) throws Failed {
        try {
            header(key);
            return true;
        } catch (Failed failure) {
            if (failure.isForbidden()) return false;
            throw failure;
        }
    }

    public String endpoints() {
        return cluster.name();
    }

    /** A copy for a request. */
    public static ByteString wire(Bytes bytes) {
        return ByteString.copyFrom(bytes.array(), bytes.offset(), bytes.length());
    }

    /** A read of a range at a revision, or at the newest one if that is 0. */
    public static RangeRequest.Builder request(KeyRange range, long revision) {
        Bytes to = range.to();
        return RangeRequest.newBuilder()
                .setKey(range.from().isEmpty() ? KeyRanges.ZERO : wire(range.from()))
                .setRangeEnd(to == null ? KeyRanges.ZERO : wire(to))
                .setRevision(revision);
    }

    /** Holds if a key was last written at a revision, or does not exist if that is 0. */
    public static Compare.Builder guard(Bytes key, long modRevision) {
        return Compare.newBuilder()
                .setKey(wire(key))
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(modRevision);
    }

    @Override
    public void close() {
        client.close();
    }
}
