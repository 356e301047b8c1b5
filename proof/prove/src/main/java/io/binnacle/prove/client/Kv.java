package io.binnacle.prove.client;

import com.google.protobuf.ByteString;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.api.etcdserverpb.DeleteRangeRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeRequest.DowngradeAction;
import io.binnacle.api.etcdserverpb.LeaseGrantRequest;
import io.binnacle.api.etcdserverpb.LeaseKeepAliveRequest;
import io.binnacle.api.etcdserverpb.LeaseRevokeRequest;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.binnacle.api.etcdserverpb.PutRequest;
import io.binnacle.api.etcdserverpb.RangeRequest;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchProgressRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.kv.Range;
import io.binnacle.base.Bytes;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Shorthand for requests. */
public final class Kv {
    private Kv() {}

    public static ByteString bytes(String text) {
        return ByteString.copyFromUtf8(text);
    }

    public static ByteString noise(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return ByteString.copyFrom(bytes);
    }

    public static PutRequest.Builder put(String key, String value) {
        return PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value));
    }

    /** A put of a value that matters only for its size. */
    public static PutRequest.Builder putZeros(String key, int valueBytes) {
        return put(key, "").setValue(ByteString.copyFrom(new byte[valueBytes]));
    }

    public static RangeRequest.Builder get(String key) {
        return RangeRequest.newBuilder().setKey(bytes(key));
    }

    public static RangeRequest.Builder get(String from, String end) {
        return get(from).setRangeEnd(bytes(end));
    }

    /** A read of all keys. */
    public static RangeRequest.Builder all() {
        return get("\0", "\0");
    }

    /** A count of the keys with this prefix, which must not be empty. */
    public static RangeRequest.Builder count(String prefix) {
        return prefix(prefix).setCountOnly(true);
    }

    /** A read of the keys with this prefix, which must not be empty. */
    public static RangeRequest.Builder prefix(String prefix) {
        byte[] end = Range.prefixEnd(Bytes.utf8(prefix)).toByteArray();
        return get(prefix).setRangeEnd(ByteString.copyFrom(end));
    }

    public static DeleteRangeRequest.Builder delete(String key) {
        return DeleteRangeRequest.newBuilder().setKey(bytes(key));
    }

    public static DeleteRangeRequest.Builder delete(String from, String end) {
        return delete(from).setRangeEnd(bytes(end));
    }

    /** The condition that a key was last changed at this revision. */
    public static Compare.Builder unchanged(String key, long modRevision) {
        Compare.Builder compare = Compare.newBuilder().setKey(bytes(key));
        return compare.setTarget(Compare.CompareTarget.MOD).setModRevision(modRevision);
    }

    /** The request that raises a member's alarm, or disarms it. */
    public static AlarmRequest.Builder alarm(boolean raised, AlarmType type, long member) {
        var action = raised ? AlarmRequest.AlarmAction.ACTIVATE : AlarmRequest.AlarmAction.DEACTIVATE;
        return AlarmRequest.newBuilder().setAction(action).setAlarm(type).setMemberID(member);
    }

    public static WatchCreateRequest.Builder watch(String key) {
        return WatchCreateRequest.newBuilder().setKey(bytes(key));
    }

    public static WatchCreateRequest.Builder watch(String from, String end) {
        return watch(from).setRangeEnd(bytes(end));
    }

    /** The message that adds this watcher to a stream. */
    public static byte[] creation(WatchCreateRequest.Builder watcher) {
        return WatchRequest.newBuilder().setCreateRequest(watcher).build().toByteArray();
    }

    /** The message that asks a stream of watchers for its progress. */
    public static byte[] progress() {
        var request = WatchRequest.newBuilder().setProgressRequest(WatchProgressRequest.getDefaultInstance());
        return request.build().toByteArray();
    }

    /** The message that renews a lease. */
    public static byte[] renewal(long lease) {
        return keepAlive(lease).build().toByteArray();
    }

    public static LeaseKeepAliveRequest.Builder keepAlive(long lease) {
        return LeaseKeepAliveRequest.newBuilder().setID(lease);
    }

    public static LeaseGrantRequest.Builder grant(long lease, long seconds) {
        return LeaseGrantRequest.newBuilder().setID(lease).setTTL(seconds);
    }

    public static LeaseRevokeRequest.Builder revoke(long lease) {
        return LeaseRevokeRequest.newBuilder().setID(lease);
    }

    public static LeaseTimeToLiveRequest.Builder timeToLive(long lease) {
        return LeaseTimeToLiveRequest.newBuilder().setID(lease);
    }

    public static CompactionRequest.Builder compact(long revision) {
        return CompactionRequest.newBuilder().setRevision(revision);
    }

    public static DowngradeRequest.Builder downgrade(DowngradeAction action, String version) {
        return DowngradeRequest.newBuilder().setAction(action).setVersion(version);
    }

    /** The put as part of a transaction. */
    public static RequestOp op(PutRequest.Builder put) {
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    /** The read as part of a transaction. */
    public static RequestOp op(RangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    /** The deletion as part of a transaction. */
    public static RequestOp op(DeleteRangeRequest.Builder delete) {
        return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
    }

    /** The transaction nested in another. */
    public static RequestOp op(TxnRequest.Builder txn) {
        return RequestOp.newBuilder().setRequestTxn(txn).build();
    }

    /** A transaction with these operations in its success branch. */
    public static TxnRequest.Builder txn(RequestOp... success) {
        return TxnRequest.newBuilder().addAllSuccess(List.of(success));
    }

    /** A transaction with one put for each number from {@code from} up to but excluding {@code to}. */
    public static TxnRequest.Builder puts(int from, int to, IntFunction<PutRequest.Builder> put) {
        return txn(IntStream.range(from, to).mapToObj(put).map(Kv::op).toArray(RequestOp[]::new));
    }
}
