package io.binnacle.member.safety.autopilot.space;

import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.mvcc.index.IndexCursor;
import io.binnacle.mvcc.index.IndexView;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/**
 * What the current keys took at one moment. It is counted from the index, so it reads and pins no page.
 *
 * @param all the whole store, as the empty prefix
 * @param prefixes the largest that end with a slash, and those that were asked for; largest first
 */
record PrefixSizes(Prefix all, List<Prefix> prefixes, KeyLayout keys) {

    /** Of an empty store. */
    static final PrefixSizes NONE = new PrefixSizes(new Prefix(Bytes.EMPTY, 0, 0), List.of(), KeyLayout.DEFAULT);

    /** How many keys are visited between two pauses. */
    static final int TURN_KEYS = 16_384;

    /** Down to {@code /registry/GROUP/RESOURCE/NAMESPACE/}. */
    private static final int DEPTH_MAX = 4;

    private static final int NAME_BYTES_MAX = 256;
    private static final int PREFIXES_MAX = 256;
    private static final Comparator<Prefix> LARGEST_FIRST =
            Comparator.comparingLong(Prefix::bytes).reversed().thenComparing(Prefix::name);

    /** The keys under a prefix, and the bytes of their records. */
    record Prefix(Bytes name, long keys, long bytes) {}

    /** Visits every key, so it must not run on an agent or an event loop. */
    static PrefixSizes take(IndexView index, Collection<Bytes> asked) {
        Walk walk = new Walk();
        Prefix all = walk.through(index, Bytes.EMPTY);
        List<Prefix> prefixes = new ArrayList<>(walk.largest);
        for (Bytes name : asked) {
            if (prefixes.stream().noneMatch(each -> each.name().equals(name))) {
                prefixes.add(new Walk().through(index, name));
            }
        }
        prefixes.sort(LARGEST_FIRST);
        return new PrefixSizes(
                all,
                List.copyOf(prefixes),
                KeyLayout.learn(index, prefixes.stream().map(Prefix::name)));
    }

    /** A prefix that is not listed counts as empty. */
    Prefix of(Bytes name) {
        if (name.isEmpty()) return all;
        for (Prefix each : prefixes) {
            if (each.name().equals(name)) return each;
        }
        return new Prefix(name, 0, 0);
    }

    /** The prefixes that people think in, such as {@code /app/} and {@code /registry/pods/}. None contains another. */
    List<Prefix> units() {
        return prefixes.stream()
                .filter(each -> each.name().at(each.name().length() - 1) == '/')
                .filter(each -> !keys.isUmbrella(each.name()) && keys.isUmbrella(KeyLayout.parent(each.name())))
                .toList();
    }

    /**
     * Sums sizes by prefix in one pass. The keys come in order, so only the last key's prefixes need running totals.
     */
    private static final class Walk {
        final PriorityQueue<Prefix> largest = new PriorityQueue<>(LARGEST_FIRST.reversed());
        private final int[] lengths = new int[DEPTH_MAX];
        private final long[] keysBefore = new long[DEPTH_MAX];
        private final long[] bytesBefore = new long[DEPTH_MAX];
        private int depth;
        private Bytes last = Bytes.EMPTY;
        private long keys;
        private long bytes;

        Prefix through(IndexView index, Bytes prefix) {
            IndexCursor cursor = index.cursor(KeyLayout.under(prefix), Long.MAX_VALUE);
            while (cursor.next()) {
                Bytes key = cursor.key();
                int common = Arrays.mismatch(
                        last.array(),
                        last.offset(),
                        last.offset() + last.length(),
                        key.array(),
                        key.offset(),
                        key.offset() + key.length());
                closeBeyond(common);
                open(key, common);
                bytes += cursor.revision().length();
                if (++keys % TURN_KEYS == 0) Offload.pause();
            }
            closeBeyond(0);
            return new Prefix(prefix, keys, bytes);
        }

        private void open(Bytes key, int from) {
            last = key;
            int end = Math.min(key.length(), NAME_BYTES_MAX);
            for (int at = Math.max(1, from); at < end && depth < DEPTH_MAX; at++) {
                if (key.at(at) != '/') continue;
                lengths[depth] = at + 1;
                keysBefore[depth] = keys;
                bytesBefore[depth++] = bytes;
            }
        }

        private void closeBeyond(int common) {
            while (depth > 0 && lengths[depth - 1] > common) {
                long size = bytes - bytesBefore[--depth];
                if (largest.size() == PREFIXES_MAX) {
                    if (size <= largest.element().bytes()) continue;
                    largest.remove();
                }
                largest.add(new Prefix(last.slice(0, lengths[depth]).compact(), keys - keysBefore[depth], size));
            }
        }
    }
}
