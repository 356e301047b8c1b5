package io.binnacle.mvcc;

import io.binnacle.api.kv.DeleteRange;
import io.binnacle.api.kv.Op;
import io.binnacle.api.kv.Put;
import io.binnacle.api.kv.Txn;
import io.binnacle.base.Bytes;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no path through a transaction puts a key twice, or both puts and deletes it, using etcd's definition of a
 * path. A "from key" deletion is taken literally, as the empty interval its bytes describe; this loophole is part of
 * the API.
 */
final class DuplicateKeys {

    /** Thrown when a duplicate key is found; carries no data. */
    private static final class Found extends Exception {
        private static final long serialVersionUID = 1L;

        Found() {
            super(null, null, false, false);
        }
    }

    private final Set<Bytes> puts = new HashSet<>();
    /** Disjoint intervals, start to end, the end exclusive. */
    private final TreeMap<Bytes, Bytes> deletions = new TreeMap<>();

    private DuplicateKeys() {}

    /** Whether either branch of the transaction has a duplicate key. The two branches may put the same key. */
    static boolean within(Txn request) {
        try {
            of(request.success());
            of(request.failure());
            return false;
        } catch (Found failed) {
            return true;
        }
    }

    /**
     * An operation list being checked. Enclosing lists form an explicit stack, because clients control the nesting
     * depth.
     */
    private static final class OpenList {
        private final DuplicateKeys all = new DuplicateKeys();
        private final List<Op> ops;
        private final @Nullable OpenList around;
        private int next;
        /** The keys in the success branch of the nested transaction just before {@link #next}, once known. */
        private @Nullable DuplicateKeys success;

        OpenList(List<Op> ops, @Nullable OpenList around) {
            this.ops = ops;
            this.around = around;
            for (Op op : ops) {
                if (op instanceof DeleteRange delete) all.addDeletion(delete);
            }
        }

        /** The next nested transaction in the list, or null if there are no more. */
        @Nullable
        Txn nextNested() {
            while (next < ops.size()) {
                if (ops.get(next++) instanceof Txn txn) return txn;
            }
            return null;
        }
    }

    private static void of(List<Op> ops) throws Found {
        @Nullable OpenList open = new OpenList(ops, null);
        while (open != null) {
            Txn nested = open.nextNested();
            if (nested != null) {
                open = new OpenList(nested.success(), open);
                continue;
            }
            for (Op op : open.ops) {
                if (op instanceof Put put) open.all.addPut(put.key());
            }
            OpenList around = open.around;
            if (around == null) return;
            if (around.success == null) {
                around.success = open.all;
                open = new OpenList(((Txn) around.ops.get(around.next - 1)).failure(), around);
            } else {
                around.all.addNested(around.success, open.all);
                around.success = null;
                open = around;
            }
        }
    }

    /**
     * Only one of the nested branches will run, so they may put the same key, but neither may conflict with earlier
     * operations.
     */
    private void addNested(DuplicateKeys success, DuplicateKeys failure) throws Found {
        for (Bytes key : success.puts) addPut(key);
        for (Bytes key : failure.puts) {
            if (deleted(key)) throw new Found();
            if (!puts.add(key) && !success.puts.contains(key)) throw new Found();
        }
        success.deletions.forEach(this::addInterval);
        failure.deletions.forEach(this::addInterval);
    }

    private void addPut(Bytes key) throws Found {
        if (deleted(key) || !puts.add(key)) throw new Found();
    }

    private boolean deleted(Bytes key) {
        Map.Entry<Bytes, Bytes> at = deletions.floorEntry(key);
        return at != null && key.compareTo(at.getValue()) < 0;
    }

    private void addDeletion(DeleteRange delete) {
        boolean point = delete.rangeEnd().isEmpty();
        addInterval(delete.key(), point ? delete.key().append((byte) 0) : delete.rangeEnd());
    }

    private void addInterval(Bytes from, Bytes to) {
        if (to.compareTo(from) <= 0) return;
        Bytes start = from;
        Bytes end = to;
        Map.Entry<Bytes, Bytes> before = deletions.floorEntry(from);
        if (before != null && before.getValue().compareTo(from) >= 0) start = before.getKey();
        for (Map.Entry<Bytes, Bytes> next = deletions.ceilingEntry(start);
                next != null && next.getKey().compareTo(end) <= 0;
                next = deletions.ceilingEntry(start)) {
            if (next.getValue().compareTo(end) > 0) end = next.getValue();
            deletions.remove(next.getKey());
        }
        deletions.put(start, end);
    }
}
