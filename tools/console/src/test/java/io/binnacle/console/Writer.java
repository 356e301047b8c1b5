package io.binnacle.console;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.AuthEnableRequest;
import io.binnacle.api.etcdserverpb.AuthUserAddRequest;
import io.binnacle.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import io.binnacle.client.etcd.KeyRanges;
import io.binnacle.client.etcd.Method;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.command.CommandFailure;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Problem;
import io.binnacle.embedded.EtcdCluster;
import io.binnacle.etcdbrctl.cli.Invocations;
import io.binnacle.toolkit.restore.LiveCluster;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/** A client that changes a cluster behind the console's back. */
public final class Writer implements AutoCloseable {
    private static final long NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int TXN_KEYS = 128;

    private final String endpoint;
    private final FailoverClient connection;

    /** Connects as nobody. */
    public Writer(String endpoint) {
        this.endpoint = endpoint;
        try {
            connection = FailoverClient.anonymous(List.of(endpoint), "", Invocations.console(Map.of()), NANOS, "test");
        } catch (CommandFailure failure) {
            throw new AssertionError(failure);
        }
    }

    /** Connects to a cluster's first member. */
    public Writer(EtcdCluster cluster) {
        this(cluster.clientEndpoints().getFirst().toString());
    }

    public String endpoint() {
        return endpoint;
    }

    /** Its connection, which stays this object's. */
    public FailoverClient connection() {
        return connection;
    }

    public <Q extends MessageLite, R extends MessageLite> R call(Method<Q, R> method, Q request) {
        try {
            return connection.call(method, request);
        } catch (Problem failure) {
            throw new UncheckedIOException(failure);
        }
    }

    boolean answers() {
        try {
            return revision() > 0;
        } catch (UncheckedIOException _) {
            return false;
        }
    }

    static PutRequest.Builder request(String key, String value) {
        return PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).setValue(ByteString.copyFromUtf8(value));
    }

    /** Returns the revision. */
    public long put(String key, String value) {
        return put(request(key, value));
    }

    long put(String key, String value, long lease) {
        return put(request(key, value).setLease(lease));
    }

    long put(PutRequest.Builder request) {
        return call(Rpc.put(), request.build()).getHeader().getRevision();
    }

    /** Grants a lease of ten minutes, and returns its id. With 0, the member chooses that. */
    long grant(long id) {
        return call(
                        Rpc.leaseGrant(),
                        LeaseGrantRequest.newBuilder().setID(id).setTTL(600).build())
                .getID();
    }

    /** Puts many keys with one value. */
    public void fill(int count, IntFunction<String> key, String value) {
        for (int first = 0; first < count; first += TXN_KEYS) {
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (int at = first; at < Math.min(count, first + TXN_KEYS); at++) {
                txn.addSuccess(RequestOp.newBuilder().setRequestPut(request(key.apply(at), value)));
            }
            call(Rpc.txn(), txn.build());
        }
    }

    /** Deletes the keys with a prefix, and returns the revision. */
    public long delete(String prefix) {
        DeleteRangeRequest request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(LiveCluster.wire(Range.prefixEnd(Bytes.utf8(prefix))))
                .build();
        return call(Rpc.delete(), request).getHeader().getRevision();
    }

    /** The keys with a prefix and their values at a revision, or with 0 now. */
    public NavigableMap<String, String> read(String prefix, long revision) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(LiveCluster.wire(Range.prefixEnd(Bytes.utf8(prefix))))
                .setRevision(revision)
                .build();
        NavigableMap<String, String> pairs = new TreeMap<>();
        call(Rpc.range(), request)
                .getKvsList()
                .forEach(pair ->
                        pairs.put(pair.getKey().toStringUtf8(), pair.getValue().toStringUtf8()));
        return pairs;
    }

    /** Turns authentication on, with the user {@code root:pw}. */
    void requireLogin() {
        call(
                Rpc.userAdd(),
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setPassword("pw")
                        .build());
        call(
                Rpc.userGrant(),
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        call(Rpc.authEnable(), AuthEnableRequest.getDefaultInstance());
    }

    /** The newest revision. */
    public long revision() {
        RangeRequest any = RangeRequest.newBuilder().setKey(KeyRanges.ZERO).build();
        return call(Rpc.range(), any).getHeader().getRevision();
    }

    /** Compacts at the newest revision, and returns that. */
    public long compact() {
        long revision = revision();
        call(Rpc.compact(), CompactionRequest.newBuilder().setRevision(revision).build());
        return revision;
    }

    @Override
    public void close() {
        connection.close();
    }
}
