package io.binnacle.mvcc;

import io.binnacle.api.kv.Range;
import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;

/** The pairs of a range response in order, without their values. Can be iterated more than once. */
sealed interface Pairs {

    /** Advances to the next pair; returns false at the end. */
    boolean next();

    Bytes key();

    /** The current revision; valid until the next advance. */
    KeyRevision revision();

    /** Rewinds to before the first pair. */
    void rewind();

    /**
     * Called after the underlying state switches to another view with the same pairs. Iteration resumes there at the
     * same position.
     */
    void moved();

    /** Pairs read directly from the index in key order, with no buffering. */
    final class Walked implements Pairs {
        private final ReadState state;
        private final KeyRange keys;
        private final long at;
        private final int lastSub;
        private final Range filter;
        private final long pairsMax;
        private IndexCursor cursor;
        private long given;

        Walked(ReadState state, KeyRange keys, long at, int lastSub, Range filter, long pairsMax) {
            this.state = state;
            this.keys = keys;
            this.at = at;
            this.lastSub = lastSub;
            this.filter = filter;
            this.pairsMax = pairsMax;
            this.cursor = state.index().cursor(keys, at, lastSub);
        }

        @Override
        public boolean next() {
            return given < pairsMax && more();
        }

        /** Advances to the next pair, ignoring the limit, and returns whether there is one. */
        boolean more() {
            while (cursor.next() && state.visited()) {
                if (!filter.accepts(cursor.revision().main(), cursor.revision().create())) continue;
                given++;
                return true;
            }
            return false;
        }

        @Override
        public Bytes key() {
            return cursor.key();
        }

        @Override
        public KeyRevision revision() {
            return cursor.revision();
        }

        @Override
        public void rewind() {
            cursor = state.index().cursor(keys, at, lastSub);
            given = 0;
        }

        @Override
        public void moved() {
            KeyRange rest = given == 0 ? keys : new KeyRange(cursor.key().append((byte) 0), keys.to());
            cursor = state.index().cursor(rest, at, lastSub);
        }
    }

    /**
     * The result of a {@link Sort}. It is packed and refers to no view, since it lasts as long as the client takes to
     * read. Its keys are empty unless they were packed too.
     */
    final class Sorted implements Pairs {
        private final Bytes packed;
        private final ProtoReader in;
        private final KeyRevision revision = new KeyRevision();
        private Bytes key = Bytes.EMPTY;

        Sorted(Bytes packed) {
            this.packed = packed;
            this.in = new ProtoReader(packed);
        }

        static void pack(ProtoWriter out, Bytes key, KeyRevision revision) {
            out.varint(key.length());
            out.raw(key);
            out.varint(revision.main());
            out.varint(revision.sub());
            out.varint(revision.create());
            out.varint(revision.version());
            out.varint(revision.length());
        }

        int heapBytes() {
            return packed.array().length;
        }

        @Override
        public boolean next() {
            if (in.atEnd()) return false;
            key = in.bytes();
            revision.put(in.varint(), (int) in.varint(), in.varint(), in.varint(), (int) in.varint(), false);
            return true;
        }

        @Override
        public Bytes key() {
            return key;
        }

        @Override
        public KeyRevision revision() {
            return revision;
        }

        @Override
        public void rewind() {
            in.reset(packed);
        }

        @Override
        public void moved() {
            // each pair carries its revision, whose record is the same in every view
        }
    }
}
