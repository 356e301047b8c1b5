package io.binnacle.proxy.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.ResponseOp;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.etcdserverpb.WatchCreateRequest;
import io.binnacle.api.etcdserverpb.WatchResponse;
import io.binnacle.api.kv.Compare;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;

/**
 * The key namespace visible to clients. Its prefix is added to requests and stripped from responses. Pure functions.
 */
final class Keyspace {

    /** Responses are parsed to at most 100 levels: two per transaction and two for the innermost read. */
    private static final int TXN_NESTING_MAX = 48;

    private final Bytes prefix;
    /** The first key after all keys with the prefix. */
    private final Bytes end;

    /** Creates the namespace for a prefix. An empty prefix leaves keys unchanged. */
    Keyspace(Bytes prefix) {
        this.prefix = prefix;
        this.end = Range.prefixEnd(prefix);
    }

    /** Whether clients see keys unchanged. */
    boolean isWhole() {
        return prefix.isEmpty();
    }

    Bytes outer(Bytes key) {
        byte[] joined = new byte[prefix.length() + key.length()];
        prefix.copyTo(joined, 0);
        key.copyTo(joined, prefix.length());
        return Bytes.of(joined);
    }

    /** Translates an exclusive range end to the cluster's keyspace. */
    Bytes outerEnd(Bytes rangeEnd) {
        if (rangeEnd.isEmpty()) return rangeEnd;
        return rangeEnd.equals(Range.OPEN_END) ? end : outer(rangeEnd);
    }

    /** Translates a request or one of its operations to the cluster's keyspace. */
    Op outer(Op op) {
        return switch (op) {
            case Range read ->
                read.with(outer(read.key()), outerEnd(read.rangeEnd()), read.revision(), read.serializable());
            case Put(Bytes key, Bytes value, long lease, boolean prevKv, boolean ignoreValue, boolean ignoreLease) ->
                new Put(outer(key), value, lease, prevKv, ignoreValue, ignoreLease);
            case DeleteRange(Bytes key, Bytes to, boolean prevKv) -> new DeleteRange(outer(key), outerEnd(to), prevKv);
            case Txn(var compares, var success, var failure) ->
                new Txn(
                        compares.stream().map(this::outer).toList(),
                        success.stream().map(this::outer).toList(),
                        failure.stream().map(this::outer).toList());
            case Op.None none -> none;
        };
    }

    /** Whether a transaction is nested too deeply to translate. */
    static boolean isDeep(Txn txn) {
        List<Txn> level = List.of(txn);
        for (int depth = 0; !level.isEmpty(); depth++) {
            if (depth > TXN_NESTING_MAX) return true;
            List<Txn> next = new ArrayList<>();
            for (Txn outer : level) {
                for (Op op : outer.success()) {
                    if (op instanceof Txn inner) next.add(inner);
                }
                for (Op op : outer.failure()) {
                    if (op instanceof Txn inner) next.add(inner);
                }
            }
            level = next;
        }
        return false;
    }

    private Compare outer(Compare compare) {
        return new Compare(
                compare.result(),
                compare.target(),
                outer(compare.key()),
                compare.operandField(),
                compare.number(),
                compare.value(),
                outerEnd(compare.rangeEnd()));
    }

    WatchCreateRequest outer(WatchCreateRequest request) {
        return request.toBuilder()
                .setKey(string(outer(bytes(request.getKey()))))
                .setRangeEnd(string(outerEnd(bytes(request.getRangeEnd()))))
                .build();
    }

    RangeResponse inner(RangeResponse response) {
        RangeResponse.Builder inner = response.toBuilder();
        for (int at = 0; at < response.getKvsCount(); at++) inner.setKvs(at, inner(response.getKvs(at)));
        return inner.build();
    }

    PutResponse inner(PutResponse response) {
        return response.hasPrevKv()
                ? response.toBuilder().setPrevKv(inner(response.getPrevKv())).build()
                : response;
    }

    DeleteRangeResponse inner(DeleteRangeResponse response) {
        DeleteRangeResponse.Builder inner = response.toBuilder();
        for (int at = 0; at < response.getPrevKvsCount(); at++) inner.setPrevKvs(at, inner(response.getPrevKvs(at)));
        return inner.build();
    }

    TxnResponse inner(TxnResponse response) {
        TxnResponse.Builder inner = response.toBuilder();
        for (int at = 0; at < response.getResponsesCount(); at++) {
            inner.setResponses(at, inner(response.getResponses(at)));
        }
        return inner.build();
    }

    private ResponseOp inner(ResponseOp op) {
        ResponseOp.Builder inner = op.toBuilder();
        switch (op.getResponseCase()) {
            case RESPONSE_RANGE -> inner.setResponseRange(inner(op.getResponseRange()));
            case RESPONSE_PUT -> inner.setResponsePut(inner(op.getResponsePut()));
            case RESPONSE_DELETE_RANGE -> inner.setResponseDeleteRange(inner(op.getResponseDeleteRange()));
            case RESPONSE_TXN -> inner.setResponseTxn(inner(op.getResponseTxn()));
            case RESPONSE_NOT_SET -> {}
        }
        return inner.build();
    }

    WatchResponse inner(WatchResponse response) {
        WatchResponse.Builder inner = response.toBuilder();
        for (int at = 0; at < response.getEventsCount(); at++) {
            Event.Builder event = response.getEvents(at).toBuilder();
            if (event.hasKv()) event.setKv(inner(event.getKv()));
            if (event.hasPrevKv()) event.setPrevKv(inner(event.getPrevKv()));
            inner.setEvents(at, event);
        }
        return inner.build();
    }

    /** Translates a lease's keys, hiding those outside the namespace. */
    LeaseTimeToLiveResponse inner(LeaseTimeToLiveResponse response) {
        LeaseTimeToLiveResponse.Builder inner = response.toBuilder().clearKeys();
        for (ByteString key : response.getKeysList()) {
            if (key.startsWith(string(prefix))) inner.addKeys(key.substring(prefix.length()));
        }
        return inner.build();
    }

    private KeyValue inner(KeyValue pair) {
        return pair.toBuilder().setKey(pair.getKey().substring(prefix.length())).build();
    }

    static ByteString string(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.asByteBuffer());
    }

    private static Bytes bytes(ByteString string) {
        return Bytes.of(string.toByteArray());
    }
}
