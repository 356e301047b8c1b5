package io.binnacle.etcd.training;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.MemberListRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.StatusRequest;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.v3lockpb.LockRequest;
import io.binnacle.api.v3lockpb.UnlockRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** The calls typical of a cluster's first minutes, on one connection. Single-threaded. */
final class TrainingCalls {
    private static final int KEYS = 1000;
    private static final long LEASE = 4711;
    private static final ByteString LOCK = ByteString.copyFromUtf8("/lock");
    private static final ByteString END = ByteString.copyFromUtf8("z");
    private static final ByteString VALUE = ByteString.copyFrom(new byte[2048]);

    private final TrainingConnection connection;
    private int sent;

    /** Opens a watch on some of the keys, and keeps a lease alive. */
    TrainingCalls(TrainingConnection connection) throws IOException {
        this.connection = connection;
        watch(WatchCreateRequest.newBuilder()
                .setKey(key(KEYS / 2))
                .setRangeEnd(END)
                .setPrevKv(true));
        once("Lease/LeaseGrant", LeaseGrantRequest.newBuilder().setTTL(3600).setID(LEASE));
        connection.open(
                "/etcdserverpb.Lease/LeaseKeepAlive",
                LeaseKeepAliveRequest.newBuilder().setID(LEASE).build().toByteArray());
    }

    /**
     * Sends puts, gets, guarded updates, renewals and locks: mostly one at a time, as under a light load. Now and then
     * they come as a burst, with lists that are long enough to need permits.
     */
    void frequent(int rounds) throws IOException {
        for (int round = 1; round <= rounds; round++) {
            int count = round % 50 == 0 ? 50 : 1;
            together("KV/Put", count, number -> put(number).setLease(number % 10 == 0 ? LEASE : 0));
            together("KV/Range", count, number -> get(number).setSerializable(number % 4 == 0));
            together("KV/Txn", count, TrainingCalls::guardedUpdate);
            once("Lease/LeaseKeepAlive", LeaseKeepAliveRequest.newBuilder().setID(LEASE));
            lock();
            if (count > 1)
                together("KV/Range", count, number -> get(0).setRangeEnd(END).setLimit(2L * count));
            sent += count;
        }
    }

    /** Sends each of the other common calls once. */
    void occasional() throws IOException {
        once("KV/Range", get(0).setRangeEnd(END).setLimit(50));
        once("KV/RangeStream", get(0).setRangeEnd(END).setLimit(50));
        watch(WatchCreateRequest.newBuilder().setKey(key(0)).setRangeEnd(END).setStartRevision(sent));
        once(
                "KV/Txn",
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestDeleteRange(
                                        DeleteRangeRequest.newBuilder().setKey(key(2)))));
        once("Lease/LeaseTimeToLive", LeaseTimeToLiveRequest.newBuilder().setID(LEASE));
        once("Lease/LeaseRevoke", LeaseRevokeRequest.newBuilder().setID(LEASE));
        connection.call("/grpc.health.v1.Health/Check", List.of(new byte[0]));
        once("KV/DeleteRange", DeleteRangeRequest.newBuilder().setKey(key(1)).setPrevKv(true));
        once("KV/Compact", CompactionRequest.newBuilder().setRevision(sent));
        once("Maintenance/Status", StatusRequest.newBuilder());
        once("Cluster/MemberList", MemberListRequest.newBuilder());
    }

    private void lock() throws IOException {
        LockRequest lock =
                LockRequest.newBuilder().setName(LOCK).setLease(LEASE).build();
        ByteString key = LOCK.concat(ByteString.copyFromUtf8("/" + Long.toHexString(LEASE)));
        connection.call("/v3lockpb.Lock/Lock", List.of(lock.toByteArray()));
        connection.call(
                "/v3lockpb.Lock/Unlock",
                List.of(UnlockRequest.newBuilder().setKey(key).build().toByteArray()));
    }

    private void watch(WatchCreateRequest.Builder watch) throws IOException {
        connection.open(
                "/etcdserverpb.Watch/Watch",
                WatchRequest.newBuilder().setCreateRequest(watch).build().toByteArray());
    }

    /** The transaction a Kubernetes control plane uses for writes. One in five fails its comparison. */
    private static TxnRequest.Builder guardedUpdate(int number) {
        Compare.Builder guard = Compare.newBuilder()
                .setKey(key(number))
                .setResult(number % 5 == 4 ? Compare.CompareResult.EQUAL : Compare.CompareResult.GREATER);
        return TxnRequest.newBuilder()
                .addCompare(
                        number % 3 == 0
                                ? guard.setVersion(0)
                                : guard.setTarget(Compare.CompareTarget.MOD).setModRevision(1))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put(number)))
                .addFailure(RequestOp.newBuilder().setRequestRange(get(number)));
    }

    private static PutRequest.Builder put(int number) {
        return PutRequest.newBuilder().setKey(key(number)).setValue(VALUE.substring(0, VALUE.size() >> (number % 7)));
    }

    private static RangeRequest.Builder get(int number) {
        return RangeRequest.newBuilder().setKey(key(number));
    }

    private static ByteString key(int number) {
        return ByteString.copyFromUtf8("/registry/pods/default/training-" + number % KEYS);
    }

    private void once(String method, MessageLite.Builder request) throws IOException {
        together(method, 1, unused -> request);
    }

    private void together(String method, int count, IntFunction<MessageLite.Builder> request) throws IOException {
        List<byte[]> messages = new ArrayList<>(count);
        for (int at = 0; at < count; at++) {
            messages.add(request.apply(sent + at).build().toByteArray());
        }
        connection.call("/etcdserverpb." + method, messages);
    }
}
