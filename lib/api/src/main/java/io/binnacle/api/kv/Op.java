package io.binnacle.api.kv;

import io.binnacle.api.wire.MergedField;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import org.jspecify.annotations.Nullable;

/** An operation, either within a transaction or as a standalone request: etcd's RequestOp. */
public sealed interface Op permits Range, Put, DeleteRange, Txn, Op.None {

    /** An empty RequestOp. Clients can send one; etcd rejects it. */
    record None() implements Op {
        @Override
        public int encodedLength() {
            return 0;
        }

        @Override
        public void encode(ProtoWriter to) {}
    }

    int encodedLength();

    /** Writes the request's own fields in ascending order, omitting zero values. */
    void encode(ProtoWriter to);

    default Bytes encoded() {
        ProtoWriter writer = new ProtoWriter(encodedLength());
        encode(writer);
        return writer.take();
    }

    /** This operation's field number in RequestOp and ResponseOp: 1 range, 2 put, 3 delete_range, 4 txn, 0 none. */
    default int field() {
        return switch (this) {
            case Range unused -> 1;
            case Put unused -> 2;
            case DeleteRange unused -> 3;
            case Txn unused -> 4;
            case None unused -> 0;
        };
    }

    /**
     * Decodes a RequestOp. As in Go's protobuf, operations of the same kind are merged; otherwise the last one wins.
     */
    static Op decode(Bytes requestOp, Txn.Unread within) {
        MergedField merged = new MergedField();
        int chosen = merged.readOneof(requestOp, 4);
        @Nullable Bytes request = merged.content();
        if (request == null) return new None();
        return switch (chosen) {
            case 1 -> Range.decode(request);
            case 2 -> Put.decode(request);
            case 3 -> DeleteRange.decode(request);
            default -> within.nested(request);
        };
    }

    /** The encoded size of this operation as a RequestOp, in bytes. */
    default int wrappedLength() {
        return this instanceof None ? 0 : Wire.sizeOfBytesField(field(), encodedLength());
    }

    /** Writes this operation as a RequestOp. */
    default void encodeWrapped(ProtoWriter to) {
        if (this instanceof None) return;
        int begun = to.begin(field()); // a precomputed length would re-measure nested transactions at every level
        encode(to);
        to.end(begun);
    }
}
