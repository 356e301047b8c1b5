package io.binnacle.mvcc.index;

import io.binnacle.base.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A tree node. Only the writer may modify it in place, and only while {@link #batch} is the current batch. */
abstract sealed class Node permits Leaf, Inner {

    /** The number of the write batch that created this node. Nodes from older batches may be visible to views. */
    final long batch;

    /** The number of live keys in this subtree, that is, keys whose newest revision is a put. */
    int live;

    Node(long batch, int live) {
        this.batch = batch;
        this.live = live;
    }

    /** Returns a copy that the given batch may modify. */
    abstract Node copy(long newBatch);

    /** Whether the node is small enough to be merged with a sibling; {@code leafKeys} is the leaf capacity. */
    abstract boolean small(int leafKeys);

    /** Whether the node exceeds its capacity and must be split now. */
    abstract boolean overfull(int leafKeys);

    /** Moves the upper part into a new node owned by the batch. */
    abstract Split split(long newBatch, boolean atEnd);

    /** The new right sibling after a split, and its separator: its smallest key, possibly shortened. */
    static final class Split {
        final byte[] separator;
        final Node right;

        Split(byte[] separator, Node right) {
            this.separator = separator;
            this.right = right;
        }
    }

    /** The shortest prefix of {@code right} that is still greater than {@code left}. */
    static byte[] separator(Bytes left, Bytes right) {
        byte[] l = left.array();
        byte[] r = right.array();
        int common = Arrays.mismatch(
                l, left.offset(), left.offset() + left.length(), r, right.offset(), right.offset() + right.length());
        return Arrays.copyOfRange(r, right.offset(), right.offset() + common + 1);
    }

    static int compare(byte[] left, Bytes right) {
        return Arrays.compareUnsigned(
                left, 0, left.length, right.array(), right.offset(), right.offset() + right.length());
    }

    /** Copies an optional array to any length, truncating it or padding it with nulls. */
    static @Nullable KeyHistory @Nullable [] resized(@Nullable KeyHistory @Nullable [] older, int capacity) {
        return older == null ? null : Arrays.copyOf(older, capacity);
    }
}
