package io.binnacle.mvcc;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.List;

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
        private final RevisionFilter filter;
        private final long pairsMax;
        private IndexCursor cursor;
        private long given;

        Walked(ReadState state, KeyRange keys, long at, int lastSub, RevisionFilter filter, long pairsMax) {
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
                if (!filter.accepts(cursor.revision())) continue;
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

    /** One pair of a sorted response. */
    record Item(Bytes key, KeyRevision revision) {}

    /** Pairs in a custom sort order. */
    final class Sorted implements Pairs {
        private final List<Item> items;
        private int at = -1;

        Sorted(List<Item> items) {
            this.items = items;
        }

        @Override
        public boolean next() {
            return ++at < items.size();
        }

        @Override
        public Bytes key() {
            return items.get(at).key();
        }

        @Override
        public KeyRevision revision() {
            return items.get(at).revision();
        }

        @Override
        public void rewind() {
            at = -1;
        }

        @Override
        public void moved() {
            // each pair carries its revision, whose record is the same in every view
        }
    }
}
