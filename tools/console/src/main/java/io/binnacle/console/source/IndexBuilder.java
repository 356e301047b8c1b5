package io.binnacle.console.source;

import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Changes an index in batches, because each change of one copies its list of blocks. Not thread-safe. */
final class IndexBuilder {
    private static final long PENDING_BYTES_MAX = 4 << 20;
    private static final int ENTRY_BYTES = 128;

    private final NavigableMap<Bytes, Stat> pending = new TreeMap<>();
    private long pendingBytes;
    private PackedIndex index;

    IndexBuilder(PackedIndex index) {
        this.index = index;
    }

    void put(Stat stat) throws Problem {
        pending.put(stat.key(), stat);
        pendingBytes += ENTRY_BYTES + stat.key().length();
        if (pendingBytes > PENDING_BYTES_MAX) build();
    }

    Stat get(Bytes key) {
        Stat stat = pending.get(key);
        if (stat == null) stat = index.first(KeyRange.point(key));
        return stat == null ? Stat.absent(key) : stat;
    }

    PackedIndex build() throws Problem {
        index = index.with(pending);
        pending.clear();
        pendingBytes = 0;
        return index;
    }
}
