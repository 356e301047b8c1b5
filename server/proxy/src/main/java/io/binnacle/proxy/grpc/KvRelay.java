package io.binnacle.proxy.grpc;

import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.binnacle.api.etcdserverpb.DeleteRangeResponse;
import io.binnacle.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.api.etcdserverpb.TxnResponse;
import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Range;
import io.binnacle.api.kv.Txn;
import io.binnacle.api.wire.ProtoFormatException;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Relays KV requests through the cache and the namespace, if there is one. A request is forwarded byte for byte unless
 * its keys need translating. Thread-safe; methods block.
 */
final class KvRelay {

    private static final String SERVICE = "/etcdserverpb.KV/";
    private static final String TIME_TO_LIVE = "/etcdserverpb.Lease/LeaseTimeToLive";

    private final Upstream upstream;
    private final Keyspace keys;
    private final RangeCache cache;
    private final NewestRevision newest;
    private final LeasingKv leasing;

    /**
     * Creates the relay.
     *
     * @param newest enforces monotonic reads, if enabled
     * @param leasing serves reads without contacting the cluster, if enabled
     */
    KvRelay(Upstream upstream, Keyspace keys, RangeCache cache, NewestRevision newest, LeasingKv leasing) {
        this.upstream = upstream;
        this.keys = keys;
        this.cache = cache;
        this.newest = newest;
        this.leasing = leasing;
    }

    /** The cached response to a read, if it has one and may use it. Does not block. */
    @Nullable
    Bytes cached(Bytes request, CallContext caller) {
        try {
            Range read = Range.decode(request);
            return caller.anonymous() && read.serializable() ? cache.get(read) : null;
        } catch (ProtoFormatException malformed) {
            return null; // range refuses it
        }
    }

    Bytes range(Bytes request, CallContext caller) throws Refused, InterruptedException {
        Range read = decoded(request, Range::decode);
        long writes = cache.writes();
        Bytes outer = outer(request, read, read.key());
        Bytes reply = leasing.read(
                read,
                caller,
                () -> inner(
                        newest.reply(() -> upstream.ask(SERVICE + "Range", true, outer, caller)),
                        RangeResponse.parser(),
                        keys::inner));
        if (caller.anonymous()) cache.put(read, reply, writes); // one user's results must not leak to others
        return reply;
    }

    Bytes put(Bytes request, CallContext caller) throws Refused, InterruptedException {
        Put put = decoded(request, Put::decode);
        return write("Put", outer(request, put, put.key()), put, caller, PutResponse.parser(), keys::inner);
    }

    Bytes deleteRange(Bytes request, CallContext caller) throws Refused, InterruptedException {
        DeleteRange deletion = decoded(request, DeleteRange::decode);
        return write(
                "DeleteRange",
                outer(request, deletion, deletion.key()),
                deletion,
                caller,
                DeleteRangeResponse.parser(),
                keys::inner);
    }

    Bytes txn(Bytes request, CallContext caller) throws Refused, InterruptedException {
        Txn txn = decoded(request, Txn::decode);
        if (!keys.isWhole() && Keyspace.isDeep(txn)) {
            throw new Refused(Code.INVALID_ARGUMENT, "etcdserver: too many operations in txn request");
        }
        Bytes outer = keys.isWhole() ? request : keys.outer(txn).encoded();
        return write("Txn", outer, txn, caller, TxnResponse.parser(), keys::inner);
    }

    private <R extends MessageLite> Bytes write(
            String method, Bytes outer, Op op, CallContext caller, Parser<R> parser, UnaryOperator<R> inner)
            throws Refused, InterruptedException {
        Set<WrittenSpan> written = WrittenSpan.of(op);
        forget(written);
        try {
            return leasing.write(
                    op,
                    written,
                    caller,
                    () -> inner(upstream.ask(SERVICE + method, written.isEmpty(), outer, caller), parser, inner));
        } finally {
            // a racing read may have been cached, and a failed write may have been applied
            forget(written);
        }
    }

    Bytes compact(Bytes request, CallContext caller) throws Refused, InterruptedException {
        try {
            return upstream.ask(SERVICE + "Compact", false, request, caller);
        } finally {
            cache.clear(); // reads of compacted revisions must fail
        }
    }

    Bytes timeToLive(Bytes request, CallContext caller) throws Refused, InterruptedException {
        return inner(upstream.ask(TIME_TO_LIVE, true, request, caller), LeaseTimeToLiveResponse.parser(), keys::inner);
    }

    private void forget(Set<WrittenSpan> written) {
        for (WrittenSpan span : written) cache.written(span.key(), span.rangeEnd());
    }

    private Bytes outer(Bytes request, Op op, Bytes key) throws Refused {
        if (keys.isWhole()) return request;
        // the prefix would make it valid
        if (key.isEmpty()) throw new Refused(Code.INVALID_ARGUMENT, "etcdserver: key is not provided");
        return keys.outer(op).encoded();
    }

    /** Translates a member's response to the client's namespace. */
    private <R extends MessageLite> Bytes inner(Bytes reply, Parser<R> parser, UnaryOperator<R> inner) throws Refused {
        if (keys.isWhole()) return reply;
        return Bytes.of(inner.apply(Upstream.parsed(parser, reply)).toByteArray());
    }

    private static <T> T decoded(Bytes request, Function<Bytes, T> decoder) throws Refused {
        try {
            return decoder.apply(request);
        } catch (ProtoFormatException malformed) {
            throw new Refused(Code.INTERNAL, "grpc: error unmarshalling request: " + malformed.getMessage());
        }
    }
}
