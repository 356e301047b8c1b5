package io.binnacle.proxy.grpc;

import com.google.protobuf.ByteString;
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
import io.binnacle.base.Code;
import java.util.List;

/**
 * The protocol that proxies use to coordinate through the cluster. A key's holder writes a <em>mark</em>: a separate
 * key, made of a prefix plus the key, attached to the holder's lease. A writer puts {@code REVOKE} into the mark and
 * waits until it is deleted. Marks match those of etcd's {@code leasing} client package, so both kinds of proxy
 * interoperate. Thread-safe; methods block.
 */
final class LeasingCalls {

    private static final String TXN = "/etcdserverpb.KV/Txn";
    private static final String WATCH = "/etcdserverpb.Watch/Watch";
    private static final ByteString REVOKE = ByteString.copyFromUtf8("REVOKE");
    // Constants for transaction comparisons.
    static final int EQUAL = 0;
    static final int LESS = 2;
    private static final int CREATE_REVISION = 1;
    private static final int CREATE_REVISION_OPERAND = 5;

    private final Upstream upstream;
    private final Keyspace keys;
    private final Keyspace marks;
    private final Bytes prefix;

    /** {@code prefix} is the mark prefix, within the clients' namespace. */
    LeasingCalls(Upstream upstream, Keyspace keys, Bytes prefix) {
        this.upstream = upstream;
        this.keys = keys;
        this.marks = new Keyspace(prefix);
        this.prefix = prefix;
    }

    Bytes mark(Bytes key) {
        return marks.outer(key);
    }

    /** The range end for the marks of a key range. */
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

    /** Compares the create revision of a mark, or of all marks in a range. A missing mark has create revision 0. */
    static Compare created(Bytes mark, Bytes markEnd, int result, long revision) {
        return new Compare(result, CREATE_REVISION, mark, CREATE_REVISION_OPERAND, revision, Bytes.EMPTY, markEnd);
    }

    TxnResponse ask(Txn txn, boolean repeatable, CallContext caller) throws Refused, InterruptedException {
        Bytes reply = upstream.ask(TXN, repeatable, keys.outer(txn).encoded(), caller);
        TxnResponse response = Upstream.parsed(TxnResponse.parser(), reply);
        return keys.isWhole() ? response : keys.inner(response);
    }

    private void change(Bytes mark, long created, Op change, CallContext caller) throws Refused, InterruptedException {
        var unused = ask(
                new Txn(List.of(created(mark, Bytes.EMPTY, EQUAL, created)), List.of(change), List.of()),
                false,
                caller);
    }

    /** Deletes a mark if it was created at this revision. */
    void remove(Bytes mark, long created, CallContext caller) throws Refused, InterruptedException {
        change(mark, created, new DeleteRange(mark, Bytes.EMPTY, false), caller);
    }

    /** Asks the holder to delete the mark created at this revision. */
    void revoke(Bytes mark, long created, CallContext caller) throws Refused, InterruptedException {
        change(mark, created, new Put(mark, Bytes.of(REVOKE.toByteArray()), 0, false, false, true), caller);
    }

    /**
     * Waits until a mark is deleted at or after this revision. Returns early if the caller must check again to find
     * out.
     *
     * @throws Refused on failure, including cancellation by the caller
     */
    void awaitRemoval(Bytes mark, long revision, CallContext caller) throws Refused, InterruptedException {
        UpstreamCall call = watch(
                WatchCreateRequest.newBuilder()
                        .setKey(Keyspace.string(mark))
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

    /** Watches all marks, starting at a revision. */
    UpstreamCall watchMarks(long revision, CallContext caller) throws Refused, InterruptedException {
        return watch(
                WatchCreateRequest.newBuilder()
                        .setKey(Keyspace.string(prefix))
                        .setRangeEnd(Keyspace.string(Range.prefixEnd(prefix)))
                        .setStartRevision(revision),
                caller);
    }

    private UpstreamCall watch(WatchCreateRequest.Builder request, CallContext caller)
            throws Refused, InterruptedException {
        UpstreamCall call = upstream.open(WATCH, caller);
        call.send(Upstream.encoded(WatchRequest.newBuilder().setCreateRequest(keys.outer(request.build()))), false);
        return call;
    }

    /** Parses a member's watch response. */
    WatchResponse heard(Bytes message) throws Refused {
        return keys.inner(Upstream.parsed(WatchResponse.parser(), message));
    }
}
