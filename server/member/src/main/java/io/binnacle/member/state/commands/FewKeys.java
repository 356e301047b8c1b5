package io.binnacle.member.state.commands;

import io.binnacle.base.Bytes;
import java.util.AbstractSet;
import java.util.Arrays;
import java.util.Iterator;

/** An immutable sorted set for the few keys that most leases have. A skip list would double a lease's size. */
final class FewKeys extends AbstractSet<Bytes> {

    static final int SIZE_MAX = 8;
    static final FewKeys NONE = new FewKeys(new Bytes[0]);

    private final Bytes[] keys;

    private FewKeys(Bytes[] keys) {
        this.keys = keys;
    }

    FewKeys with(Bytes key) {
        int at = -Arrays.binarySearch(keys, key) - 1;
        if (at < 0) return this;
        Bytes[] more = Arrays.copyOf(keys, keys.length + 1);
        System.arraycopy(keys, at, more, at + 1, keys.length - at);
        more[at] = key;
        return new FewKeys(more);
    }

    FewKeys without(Bytes key) {
        int at = Arrays.binarySearch(keys, key);
        if (at < 0) return this;
        Bytes[] fewer = Arrays.copyOf(keys, keys.length - 1);
        System.arraycopy(keys, at + 1, fewer, at, fewer.length - at);
        return fewer.length == 0 ? NONE : new FewKeys(fewer);
    }

    @Override
    public Iterator<Bytes> iterator() {
        return Arrays.asList(keys).iterator();
    }

    @Override
    public int size() {
        return keys.length;
    }
}
