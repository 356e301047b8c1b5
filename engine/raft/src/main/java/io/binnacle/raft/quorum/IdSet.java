package io.binnacle.raft.quorum;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** An immutable set of member ids in ascending unsigned order. */
public final class IdSet {

    public static final IdSet EMPTY = new IdSet(new long[0]);

    private final long[] ids;

    private IdSet(long[] ids) {
        this.ids = ids;
    }

    public int size() {
        return ids.length;
    }

    public boolean isEmpty() {
        return ids.length == 0;
    }

    /** The ID at this position in sorted order. */
    public long at(int place) {
        return ids[place];
    }

    public boolean contains(long id) {
        return place(id) >= 0;
    }

    /** The position of an ID, or -(insertion point) - 1 if it is absent. */
    public int place(long id) {
        for (int place = 0; place < ids.length; place++) { // groups are small
            int order = Long.compareUnsigned(ids[place], id);
            if (order == 0) return place;
            if (order > 0) return -place - 1;
        }
        return -ids.length - 1;
    }

    public IdSet plus(long id) {
        int place = place(id);
        if (place >= 0) return this;
        int at = -place - 1;
        long[] more = new long[ids.length + 1];
        System.arraycopy(ids, 0, more, 0, at);
        more[at] = id;
        System.arraycopy(ids, at, more, at + 1, ids.length - at);
        return new IdSet(more);
    }

    public IdSet minus(long id) {
        int place = place(id);
        if (place < 0) return this;
        long[] fewer = new long[ids.length - 1];
        System.arraycopy(ids, 0, fewer, 0, place);
        System.arraycopy(ids, place + 1, fewer, place, fewer.length - place);
        return new IdSet(fewer);
    }

    public IdSet union(IdSet other) {
        IdSet all = this;
        for (long id : other.ids) all = all.plus(id);
        return all;
    }

    /** The number of IDs in exactly one of the two sets. */
    public int differences(IdSet other) {
        int common = 0;
        for (long id : ids) {
            if (other.contains(id)) common++;
        }
        return size() + other.size() - 2 * common;
    }

    public List<Long> toList() {
        List<Long> list = new ArrayList<>(ids.length);
        for (long id : ids) list.add(id);
        return list;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IdSet that && Arrays.equals(ids, that.ids);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(ids);
    }

    /** Formatted as in etcd's logs: {@code (1 2 3)}. */
    @Override
    public String toString() {
        return Arrays.stream(ids).mapToObj(Long::toUnsignedString).collect(Collectors.joining(" ", "(", ")"));
    }
}
