package io.binnacle.console.source;

import io.binnacle.api.wire.ProtoReader;
import io.binnacle.api.wire.ProtoWriter;
import io.binnacle.base.Bytes;
import io.binnacle.mvcc.index.KeyRange;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/**
 * The names and sizes of all keys at one revision, in some 25 bytes a key. Immutable: a changed index shares the blocks
 * that did not change, so another moment costs only its differences.
 */
public final class PackedIndex {
    static final PackedIndex EMPTY = new PackedIndex(List.of());

    private static final int BLOCK_KEYS_MAX = 128;
    private static final int BLOCK_HEAP_BYTES = 120;
    private static final long HEAP_BYTES_MAX = 160L << 20;

    /** A number of keys, and their size with their values. */
    public record Total(long keys, long bytes) {
        Total plus(long moreKeys, long moreBytes) {
            return new Total(keys + moreKeys, bytes + moreBytes);
        }
    }

    /** Each key is packed as the length that it shares with the one before, the rest of it, and its numbers. */
    private record Block(Bytes first, Bytes packed, int keys, long bytes) {
        static Block of(List<Stat> stats) {
            ProtoWriter out = new ProtoWriter(1024);
            Bytes previous = Bytes.EMPTY;
            long bytes = 0;
            for (Stat stat : stats) {
                Bytes key = stat.key();
                int shared = Math.max(0, previous.asByteBuffer().mismatch(key.asByteBuffer()));
                out.varint(shared);
                out.varint(key.length() - shared);
                out.raw(key.slice(shared, key.length()));
                out.varint(stat.bytes());
                out.varint(stat.modRevision());
                out.varint(stat.version());
                out.varint(stat.lease());
                previous = key;
                bytes += stat.bytes();
            }
            return new Block(stats.getFirst().key(), out.toBytes(), stats.size(), bytes);
        }

        List<Stat> stats() {
            List<Stat> stats = new ArrayList<>(keys);
            ProtoReader in = new ProtoReader(packed);
            byte[] key = {};
            while (!in.atEnd()) {
                int shared = (int) in.varint();
                Bytes rest = in.bytes();
                key = Arrays.copyOf(key, shared + rest.length());
                rest.copyTo(key, shared);
                stats.add(new Stat(Bytes.of(key), (int) in.varint(), in.varint(), in.varint(), in.varint()));
            }
            return stats;
        }
    }

    private final List<Block> blocks;

    /** What the blocks before each one hold, and at the end what all hold. */
    private final long[] keysBefore;

    private final long[] bytesBefore;

    private PackedIndex(List<Block> blocks) {
        this.blocks = blocks;
        keysBefore = new long[blocks.size() + 1];
        bytesBefore = new long[blocks.size() + 1];
        for (int at = 0; at < blocks.size(); at++) {
            keysBefore[at + 1] = keysBefore[at] + blocks.get(at).keys;
            bytesBefore[at + 1] = bytesBefore[at] + blocks.get(at).bytes;
        }
    }

    /** This index with some keys as they are given. Those that do not exist are removed. */
    PackedIndex with(NavigableMap<Bytes, Stat> edits) throws Problem {
        if (edits.isEmpty()) return this;
        List<Block> changed = new ArrayList<>(blocks.size() + 1);
        Deque<Stat> left = new ArrayDeque<>(edits.values());
        for (int at = 0; at < blocks.size(); at++) {
            Bytes end = at + 1 < blocks.size() ? blocks.get(at + 1).first : null;
            if (begins(left, end)) {
                pack(merge(blocks.get(at).stats(), left, end), changed);
            } else {
                changed.add(blocks.get(at));
            }
        }
        pack(merge(List.of(), left, null), changed);
        long heapBytes = 0;
        for (Block block : changed) heapBytes += BLOCK_HEAP_BYTES + block.first.length() + block.packed.length();
        if (heapBytes > HEAP_BYTES_MAX) {
            throw new Problem(
                    Problem.Kind.UNSUPPORTED,
                    "the names of the keys take more than " + (HEAP_BYTES_MAX >> 20) + " MiB, so they are not counted");
        }
        return new PackedIndex(changed);
    }

    private static boolean begins(Deque<Stat> edits, @Nullable Bytes end) {
        return !edits.isEmpty() && (end == null || edits.element().key().compareTo(end) < 0);
    }

    /** Merges a block's keys with the edits that sort before {@code end}, which leave the queue. */
    private static List<Stat> merge(List<Stat> old, Deque<Stat> edits, @Nullable Bytes end) {
        List<Stat> merged = new ArrayList<>();
        int at = 0;
        while (begins(edits, end)) {
            Stat edit = edits.remove();
            while (at < old.size() && old.get(at).key().compareTo(edit.key()) < 0) merged.add(old.get(at++));
            if (at < old.size() && old.get(at).key().equals(edit.key())) at++;
            if (edit.exists()) merged.add(edit);
        }
        merged.addAll(old.subList(at, old.size()));
        return merged;
    }

    private static void pack(List<Stat> stats, List<Block> blocks) {
        int from = 0;
        for (int parts = Math.ceilDiv(stats.size(), BLOCK_KEYS_MAX); parts > 0; parts--) {
            int to = from + (stats.size() - from) / parts;
            blocks.add(Block.of(stats.subList(from, to)));
            from = to;
        }
    }

    /** The last block that begins at or before the key, or else the first. */
    private int blockOf(Bytes key) {
        int found =
                Collections.binarySearch(blocks, new Block(key, Bytes.EMPTY, 0, 0), Comparator.comparing(Block::first));
        return found >= 0 ? found : Math.max(0, -found - 2);
    }

    /** The first key of a range, or null if it has none. */
    public @Nullable Stat first(KeyRange range) {
        Iterator<Stat> keys = keys(range);
        return keys.hasNext() ? keys.next() : null;
    }

    /** The keys of a range, in order. */
    public Iterator<Stat> keys(KeyRange range) {
        return blocks.subList(blockOf(range.from()), blocks.size()).stream()
                .flatMap(block -> block.stats().stream())
                .dropWhile(stat -> stat.key().compareTo(range.from()) < 0)
                .takeWhile(stat -> range.contains(stat.key()))
                .iterator();
    }

    /** What a range holds. It takes two blocks to tell, however large the range. */
    public Total total(KeyRange range) {
        if (range.isEmpty()) return new Total(0, 0);
        Total before = before(range.from());
        return before(range.to()).plus(-before.keys, -before.bytes);
    }

    private Total before(@Nullable Bytes key) {
        if (key == null || blocks.isEmpty()) return new Total(keysBefore[blocks.size()], bytesBefore[blocks.size()]);
        int at = blockOf(key);
        Total total = new Total(keysBefore[at], bytesBefore[at]);
        for (Stat stat : blocks.get(at).stats()) {
            if (stat.key().compareTo(key) < 0) total = total.plus(1, stat.bytes());
        }
        return total;
    }
}
