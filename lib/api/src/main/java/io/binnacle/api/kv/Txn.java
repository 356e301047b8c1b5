package io.binnacle.api.kv;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.api.wire.Wire;
import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * etcd's TxnRequest. Since etcd sets no limit of its own, transactions can nest about 5,000 deep. {@link #decode}
 * handles any depth, whereas {@link #encode} recurses at each level and is meant for requests we build ourselves.
 *
 * @param compares the guards, all of which must hold
 * @param success the operations to run if they hold
 * @param failure the operations to run otherwise
 */
public record Txn(List<Compare> compares, List<Op> success, List<Op> failure) implements Op {

    private static final int COMPARE = 1 << 3 | Wire.BYTES;
    private static final int SUCCESS = 2 << 3 | Wire.BYTES;
    private static final int FAILURE = 3 << 3 | Wire.BYTES;

    /** Decodes the message; throws {@link io.binnacle.api.wire.ProtoFormatException} if it is malformed. */
    public static Txn decode(Bytes message) {
        Unread first = new Unread(message, new ArrayList<>(1), new ArrayList<>(1), new ArrayList<>(1));
        // Decode nested transactions iteratively, since recursion could overflow the stack.
        for (@Nullable Unread unread = first; unread != null; unread = unread.next) unread.read();
        return first.txn();
    }

    /** A transaction whose lists are not yet filled, linked to the nested transactions found in it. */
    static final class Unread {
        private final Bytes message;
        private final List<Compare> compares;
        private final List<Op> success;
        private final List<Op> failure;
        private @Nullable Unread next;

        private Unread(Bytes message, List<Compare> compares, List<Op> success, List<Op> failure) {
            this.message = message;
            this.compares = compares;
            this.success = success;
            this.failure = failure;
        }

        private Txn txn() {
            return new Txn(
                    Collections.unmodifiableList(compares),
                    Collections.unmodifiableList(success),
                    Collections.unmodifiableList(failure));
        }

        /** Queues a nested transaction to be decoded after this one. */
        Txn nested(Bytes request) {
            Unread nested = new Unread(request, new ArrayList<>(1), new ArrayList<>(1), new ArrayList<>(1));
            nested.next = next;
            next = nested;
            return nested.txn();
        }

        private void read() {
            ProtoReader reader = new ProtoReader(message);
            for (int tag; (tag = reader.next()) != 0; ) {
                switch (tag) {
                    case COMPARE -> compares.add(Compare.decode(reader.bytes()));
                    case SUCCESS -> success.add(Op.decode(reader.bytes(), this));
                    case FAILURE -> failure.add(Op.decode(reader.bytes(), this));
                    default -> reader.skip(tag);
                }
            }
        }
    }

    @Override
    public int encodedLength() {
        int length = 0;
        for (Compare compare : compares) length += Wire.sizeOfBytesField(1, compare.encodedLength());
        for (Op op : success) length += Wire.sizeOfBytesField(2, op.wrappedLength());
        for (Op op : failure) length += Wire.sizeOfBytesField(3, op.wrappedLength());
        return length;
    }

    @Override
    public void encode(ProtoWriter to) {
        for (Compare compare : compares) {
            int begun = to.begin(1);
            compare.encode(to);
            to.end(begun);
        }
        encode(to, 2, success);
        encode(to, 3, failure);
    }

    private static void encode(ProtoWriter to, int field, List<Op> ops) {
        for (Op op : ops) {
            int begun = to.begin(field);
            op.encodeWrapped(to);
            to.end(begun);
        }
    }
}
