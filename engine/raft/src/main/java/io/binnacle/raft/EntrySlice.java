package io.binnacle.raft;

import java.util.AbstractList;
import java.util.List;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * An immutable sequence of entries: a view of an array whose slots are never overwritten once exposed. Slicing does not
 * copy, so the same batch can be in flight to the disk and to every follower at once.
 */
public final class EntrySlice extends AbstractList<Entry> implements LogRead, RandomAccess {

    public static final EntrySlice EMPTY = new EntrySlice(new Entry[0], 0, 0);

    private final Entry[] array;
    private final int from;
    private final int size;

    private EntrySlice(Entry[] array, int from, int size) {
        this.array = array;
        this.from = from;
        this.size = size;
    }

    /** Takes ownership of the array, which must not be modified afterwards. */
    public static EntrySlice of(Entry... array) {
        return array.length == 0 ? EMPTY : new EntrySlice(array, 0, array.length);
    }

    /** Takes ownership of the array's slots [from, to), which must not be modified afterwards. */
    public static EntrySlice of(Entry[] array, int from, int to) {
        Objects.checkFromToIndex(from, to, array.length);
        return from == to ? EMPTY : new EntrySlice(array, from, to - from);
    }

    public static EntrySlice copyOf(List<Entry> entries) {
        return entries instanceof EntrySlice slice ? slice : of(entries.toArray(new Entry[0]));
    }

    @Override
    public Entry get(int index) {
        return array[from + Objects.checkIndex(index, size)];
    }

    @Override
    public int size() {
        return size;
    }

    /** The last entry; the slice must not be empty. */
    public Entry last() {
        return get(size - 1);
    }

    /** The entries [low, high) by position. */
    public EntrySlice slice(int low, int high) {
        Objects.checkFromToIndex(low, high, size);
        if (low == 0 && high == size) return this;
        return of(array, from + low, from + high);
    }

    /** The longest prefix within {@code maxBytes} encoded bytes, but at least one entry unless the slice is empty. */
    public EntrySlice limit(long maxBytes) {
        if (size == 0 || maxBytes == Long.MAX_VALUE) return this;
        long bytes = 0;
        for (int at = 0; at < size; at++) {
            bytes += array[from + at].encodedBytes();
            if (bytes > maxBytes && at > 0) return slice(0, at);
        }
        return this;
    }

    public long encodedBytes() {
        long bytes = 0;
        for (int at = 0; at < size; at++) bytes += array[from + at].encodedBytes();
        return bytes;
    }

    public long dataBytes() {
        long bytes = 0;
        for (int at = 0; at < size; at++) bytes += array[from + at].dataBytes();
        return bytes;
    }

    /** Concatenates this slice and another by copying. */
    public EntrySlice join(EntrySlice next) {
        if (size == 0) return next;
        if (next.size == 0) return this;
        Entry[] both = new Entry[size + next.size];
        copyTo(both, 0);
        next.copyTo(both, size);
        return of(both);
    }

    /** Copies all entries to {@code target}, starting at {@code at}. */
    public void copyTo(Entry[] target, int at) {
        System.arraycopy(array, from, target, at, size);
    }
}
