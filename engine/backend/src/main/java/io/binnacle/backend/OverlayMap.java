package io.binnacle.backend;

import io.binnacle.base.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * An ordered map of buffered writes that can be captured at any time at the cost of a few words. It is a B+tree whose
 * nodes are copied on their first change after a capture. Entries are never removed; a deletion is stored as
 * {@link #TOMBSTONE}. There is a single writer; captured roots are immutable and thread-safe once published.
 */
final class OverlayMap {

    /** Marks a deleted key; compared by identity. */
    static final Bytes TOMBSTONE = Bytes.of(new byte[] {'-'}, 0, 1);

    /** Whether a value is the deletion marker. */
    @SuppressWarnings("ReferenceEquality") // a stored value may have the same content
    static boolean isTombstone(Bytes value) {
        return value == TOMBSTONE;
    }

    /** Entries per node. */
    static final int WIDTH = 32;

    /**
     * A tree node. Leaf slots hold values; branch slots hold children, each keyed by its smallest key at the time it
     * was created.
     */
    static final class Node {
        final boolean leaf;
        /** The capture period in which the node was created. In later periods it is copied before being modified. */
        final int period;

        int count;
        final Bytes[] keys;
        final Object[] slots;

        Node(boolean leaf, int period) {
            this(leaf, period, 0, new Bytes[WIDTH], new Object[WIDTH]);
        }

        private Node(boolean leaf, int period, int count, Bytes[] keys, Object[] slots) {
            this.leaf = leaf;
            this.period = period;
            this.count = count;
            this.keys = keys;
            this.slots = slots;
        }

        Node copyFor(int now) {
            return now == period ? this : new Node(leaf, now, count, keys.clone(), slots.clone());
        }

        /** Index of the last key that is at most the given one; -1 if all are greater. */
        int floor(Bytes key) {
            int low = 0;
            int high = count - 1;
            while (low <= high) {
                int middle = (low + high) >>> 1;
                if (keys[middle].compareTo(key) <= 0) {
                    low = middle + 1;
                } else {
                    high = middle - 1;
                }
            }
            return high;
        }

        Node child(int index) {
            return (Node) slots[index];
        }

        /** The greatest key in this subtree. */
        Bytes lastKey() {
            return leaf ? keys[count - 1] : child(count - 1).lastKey();
        }

        Bytes value(int index) {
            return (Bytes) slots[index];
        }

        void insert(int index, Bytes key, Object slot) {
            System.arraycopy(keys, index, keys, index + 1, count - index);
            System.arraycopy(slots, index, slots, index + 1, count - index);
            keys[index] = key;
            slots[index] = slot;
            count++;
        }

        /** Moves the entries starting at the given index to a new node. */
        Node splitAt(int index) {
            Node right = new Node(leaf, period);
            right.count = count - index;
            System.arraycopy(keys, index, right.keys, 0, right.count);
            System.arraycopy(slots, index, right.slots, 0, right.count);
            Arrays.fill(keys, index, count, null);
            Arrays.fill(slots, index, count, null);
            count = index;
            return right;
        }
    }

    private @Nullable Node root;
    private int period;

    /** Sets a key to a value, or to {@link #TOMBSTONE}. */
    void put(Bytes key, Bytes value) {
        Node top = root == null ? new Node(true, period) : root.copyFor(period);
        Node right = put(top, key, value);
        if (right != null) {
            Node above = new Node(false, period);
            above.insert(0, top.keys[0], top);
            above.insert(1, right.keys[0], right);
            top = above;
        }
        root = top;
    }

    /** Returns an immutable snapshot of the current contents, or null if the map is empty. */
    @Nullable
    Node capture() {
        period++;
        return root;
    }

    @Nullable
    Bytes get(Bytes key) {
        return find(root, key);
    }

    /** Looks up a key in a captured tree. Returns its value, {@link #TOMBSTONE}, or null if absent. */
    static @Nullable Bytes find(@Nullable Node captured, Bytes key) {
        Node node = captured;
        if (node == null) return null;
        while (!node.leaf) node = node.child(Math.max(0, node.floor(key)));
        int at = node.floor(key);
        return at >= 0 && node.keys[at].equals(key) ? node.value(at) : null;
    }

    /** Inserts into a node of the current period. Returns the new right sibling if the node was split. */
    private @Nullable Node put(Node node, Bytes key, Bytes value) {
        int at = node.floor(key);
        if (node.leaf) {
            if (at >= 0 && node.keys[at].equals(key)) {
                node.slots[at] = value;
                return null;
            }
            return insert(node, at + 1, key, value);
        }
        at = Math.max(0, at);
        Node child = node.child(at).copyFor(period);
        node.slots[at] = child;
        Node right = put(child, key, value);
        node.keys[at] = child.keys[0];
        return right == null ? null : insert(node, at + 1, right.keys[0], right);
    }

    /** Splits a full node before inserting: in half, or at the end if keys arrive in ascending order. */
    private static @Nullable Node insert(Node node, int index, Bytes key, Object slot) {
        if (node.count < WIDTH) {
            node.insert(index, key, slot);
            return null;
        }
        Node right = node.splitAt(index == WIDTH ? WIDTH - 1 : WIDTH / 2);
        if (index <= node.count) {
            node.insert(index, key, slot);
        } else {
            right.insert(index - node.count, key, slot);
        }
        return right;
    }
}
