package io.binnacle.proxy.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Code;
import java.util.List;

/**
 * What proxies say to each other through the cluster. Who holds a key has written a <em>mark</em>, which is a key of
 * its own: a prefix and the key, with a lease of the holder's. Who wants to write the key writes {@code REVOKE} into
 * the mark and waits until it is gone. Marks are those of etcd's client package {@code leasing}, so proxies of both
 * kinds respect each other. Any thread; blocks.
 */
final class LeasingCalls {

    private static final String TXN = "/etcdserverpb.KV/Txn";
    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final ByteString REVOKE = ByteString.copyFromUtf8("REVOKE");
    // Of comparisons.
    static final int EQUAL = 0;
    static final int LESS = 2;
    private static final int CREATE_REVISION = 1;
    private static final int CREATE_REVISION_OPERAND = 5;

    private final Upstream upstream;
    private final Keyspace keys;
    private final Keyspace marks;
    private final Bytes prefix;

    /** {@code prefix} is that of marks, within the keys that clients see. */
    LeasingCalls(Upstream upstream, Keyspace keys, Bytes prefix) {
        this.upstream = upstream;
        this.keys = keys;
        this.marks = new Keyspace(prefix);
        this.prefix = prefix;
    }

    Bytes mark(Bytes key) {
        return marks.outer(key);
    }

    /** The end of the marks of a range's keys. */
    Bytes markEnd(Bytes rangeEnd) {
        return marks.outerEnd(rangeEnd);
    }

    /** The key that a mark is for. */
    Bytes marked(KeyValue mark) {
        return Bytes.of(mark.getKey().substring(prefix.length()).toByteArray());
    }

    static boolean isRevoked(KeyValue mark) {
        return mark.getValue().equals(REVOKE);
    }

    /** What a mark, or all of a range, must be: created at such a revision. One that is not there was created at 0. */
    static Compare created(Bytes mark, Bytes markEnd, int result, long revision) {
        return new Compare(result, CREATE_REVISION, mark, CREATE_REVISION_OPERAND, revision, Bytes.EMPTY, markEnd);
    }

    TxnResponse ask(Txn txn, Caller caller) throws Refused, InterruptedException {
        Bytes reply = upstream.ask(TXN, false, keys.outer(txn).encoded(), caller);
        try {
            TxnResponse response = TxnResponse.parseFrom(reply.asByteBuffer());
            return keys.isWhole() ? response : keys.inner(response);
        } catch (InvalidProtocolBufferException malformed) {
            throw Refused.malformed(malformed);
        }
    }

    private void change(Bytes mark, long created, Op change, Caller caller) throws Refused, InterruptedException {
        var _ = ask(new Txn(List.of(created(mark, Bytes.EMPTY, EQUAL, created)), List.of(change), List.of()), caller);
    }

    /** Takes a mark away that was created at this revision. */
    void remove(Bytes mark, long created, Caller caller) throws Refused, InterruptedException {
        change(mark, created, new DeleteRange(mark, Bytes.EMPTY, false), caller);
    }

    /** Asks the holder of a mark, which was created at this revision, to take it away. */
    void revoke(Bytes mark, long created, Caller caller) throws Refused, InterruptedException {
        change(mark, created, new Put(mark, Bytes.of(REVOKE.toByteArray()), 0, false, false, true), caller);
    }

    /**
     * Waits until a mark has been taken away at this revision or a later one; ends early where only another look can
     * tell.
     *
     * @throws Refused also if nobody waits any more
     */
    void awaitRemoval(Bytes mark, long revision, Caller caller) throws Refused, InterruptedException {
        Onward call = watch(
                WatchCreateRequest.newBuilder()
                        .setKey(string(mark))
                        .setStartRevision(revision)
                        .addFilters(WatchCreateRequest.FilterType.NOPUT),
                caller);
        try {
            for (Bytes message = call.take(); message != null; message = call.take()) {
                WatchResponse response = heard(message);
                if (response.getEventsCount() > 0 || response.getCompactRevision() > 0) return;
                if (response.getCanceled()) throw new Refused(Code.UNKNOWN, response.getCancelReason());
            }
            if (!Upstream.isAway(call.end())) throw new Refused(call.end());
        } finally {
            call.cancel();
        }
    }

    /** Watches all marks from a revision on. */
    Onward watchMarks(long revision, Caller caller) throws Refused, InterruptedException {
        return watch(
                WatchCreateRequest.newBuilder()
                        .setKey(string(prefix))
                        .setRangeEnd(string(Range.prefixEnd(prefix)))
                        .setStartRevision(revision),
                caller);
    }

    private Onward watch(WatchCreateRequest.Builder request, Caller caller) throws Refused, InterruptedException {
        Onward call = upstream.open(WATCH, caller);
        call.send(
                Bytes.of(WatchRequest.newBuilder()
                        .setCreateRequest(keys.outer(request.build()))
                        .build()
                        .toByteArray()),
                false);
        return call;
    }

    /** What a member says to a watcher. */
    WatchResponse heard(Bytes message) throws Refused {
        try {
            return keys.inner(WatchResponse.parseFrom(message.asByteBuffer()));
        } catch (InvalidProtocolBufferException malformed) {
            throw Refused.malformed(malformed);
        }
    }

    private static ByteString string(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.asByteBuffer());
    }
}
