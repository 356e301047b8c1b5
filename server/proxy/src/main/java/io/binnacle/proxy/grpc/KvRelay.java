package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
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

    /** Translates a member's response to the client's namespace. */
    private interface Inner {
        MessageLite of(byte[] reply) throws InvalidProtocolBufferException;
    }

    Bytes range(Bytes request, CallContext caller) throws Refused, InterruptedException {
        Range read = decoded(request, Range::decode);
        boolean shared = caller.anonymous(); // one user's results must not leak to others
        Bytes kept = shared && read.serializable() ? cache.get(read) : null;
        if (kept != null) return kept;
        long writes = cache.writes();
        Bytes outer = outer(request, read, read.key());
        Bytes reply = leasing.read(
                read,
                caller,
                () -> inner(
                        newest.reply(() -> upstream.ask(SERVICE + "Range", true, outer, caller)),
                        bytes -> keys.inner(RangeResponse.parseFrom(bytes))));
        if (shared) cache.put(read, reply, writes);
        return reply;
    }

    Bytes put(Bytes request, CallContext caller) throws Refused, InterruptedException {
        Put put = decoded(request, Put::decode);
        return write(
                "Put", outer(request, put, put.key()), put, caller, bytes -> keys.inner(PutResponse.parseFrom(bytes)));
    }

    Bytes deleteRange(Bytes request, CallContext caller) throws Refused, InterruptedException {
        DeleteRange deletion = decoded(request, DeleteRange::decode);
        return write(
                "DeleteRange",
                outer(request, deletion, deletion.key()),
                deletion,
                caller,
                bytes -> keys.inner(DeleteRangeResponse.parseFrom(bytes)));
    }

    Bytes txn(Bytes request, CallContext caller) throws Refused, InterruptedException {
        Txn txn = decoded(request, Txn::decode);
        if (!keys.isWhole() && Keyspace.isDeep(txn)) {
            throw new Refused(Code.INVALID_ARGUMENT, "etcdserver: too many operations in txn request");
        }
        Bytes outer = keys.isWhole() ? request : keys.outer(txn).encoded();
        return write("Txn", outer, txn, caller, bytes -> keys.inner(TxnResponse.parseFrom(bytes)));
    }

    private Bytes write(String method, Bytes outer, Op op, CallContext caller, Inner inner)
            throws Refused, InterruptedException {
        Set<WrittenSpan> written = WrittenSpan.of(op);
        forget(written);
        try {
            return leasing.write(
                    op, written, caller, () -> inner(upstream.ask(SERVICE + method, false, outer, caller), inner));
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
        return inner(
                upstream.ask(TIME_TO_LIVE, true, request, caller),
                bytes -> keys.inner(LeaseTimeToLiveResponse.parseFrom(bytes)));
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

    private Bytes inner(Bytes reply, Inner inner) throws Refused {
        if (keys.isWhole()) return reply;
        try {
            return Bytes.of(inner.of(reply.toByteArray()).toByteArray());
        } catch (InvalidProtocolBufferException malformed) {
            throw Refused.malformed(malformed);
        }
    }

    private static <T> T decoded(Bytes request, Function<Bytes, T> decoder) throws Refused {
        try {
            return decoder.apply(request);
        } catch (ProtoFormatException malformed) {
            throw new Refused(Code.INTERNAL, "grpc: error unmarshalling request: " + malformed.getMessage());
        }
    }
}
