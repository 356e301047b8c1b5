package io.binnacle.mvcc;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.KeyRange;
import io.binnacle.mvcc.index.KeyRevision;
import java.util.List;

/** The pairs of a range's answer in their order, without their values. Can be walked more than once. */
sealed interface Pairs {

    /** Goes to the next pair; false at the end. */
    boolean next();

    /** Its key. */
    Bytes key();

    /** Its revision; valid until the next step. */
    KeyRevision revision();

    /** Goes back before the first pair. */
    void rewind();

    /** The state behind them has moved to another view, where they are the same: goes on there, from the same place. */
    void moved();

    /** Pairs as a walk over the index meets them: nothing is held. */
    final class Walked implements Pairs {
        private final ReadState state;
        private final KeyRange keys;
        private final long at;
        private final RevisionFilter filter;
        private final long pairsMax;
        private IndexCursor cursor;
        private long given;

        Walked(ReadState state, KeyRange keys, long at, RevisionFilter filter, long pairsMax) {
            this.state = state;
            this.keys = keys;
            this.at = at;
            this.filter = filter;
            this.pairsMax = pairsMax;
            this.cursor = state.index().cursor(keys, at);
        }

        @Override
        public boolean next() {
            return given < pairsMax && more();
        }

        /** Whether there is one more, the limit aside; goes there. */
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
            cursor = state.index().cursor(keys, at);
            given = 0;
        }

        @Override
        public void moved() {
            KeyRange rest = given == 0 ? keys : new KeyRange(cursor.key().append((byte) 0), keys.to());
            cursor = state.index().cursor(rest, at);
        }
    }

    /** One pair of a sorted answer. */
    record Item(Bytes key, KeyRevision revision) {}

    /** Pairs in an order of their own. */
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
            // every pair knows its revision, which is stored alike in any view
        }
    }
}
