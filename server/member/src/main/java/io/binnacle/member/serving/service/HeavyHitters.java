package io.binnacle.member.serving.service;

import io.binnacle.base.Check;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Counters for the heaviest of any number of keys, in bounded memory. This is Space-Saving (Metwally et al., 2005): a
 * newcomer to a full table replaces the lightest key and inherits its rank. Only one in several newcomers is admitted,
 * so that the search for the lightest costs little, and a heavy key soon gets its turn. Not thread-safe.
 */
final class HeavyHitters<K, V> {

    private static final int ADMIT_ONE_IN = 17;

    private static final class Slot<V> {
        final V counters;
        long rank;

        Slot(V counters, long rank) {
            this.counters = counters;
            this.rank = rank;
        }
    }

    private final Map<K, Slot<V>> slots = new HashMap<>();
    private final int capacity;
    private long turnedAway;

    HeavyHitters(int capacity) {
        this.capacity = capacity;
    }

    /** Adds to a key's weight, and returns its counters; null if it is not in the table. */
    @Nullable
    V add(K key, long weight) {
        Slot<V> slot = slots.get(key);
        if (slot == null) return null;
        slot.rank += weight;
        return slot.counters;
    }

    /** Offers a key that is not in the table, and returns its counters; null if it is not admitted. */
    @Nullable
    V offer(K key, long weight, Supplier<V> fresh) {
        long rank = weight;
        if (slots.size() == capacity) {
            turnedAway += weight;
            if (turnedAway < ADMIT_ONE_IN) return null;
            turnedAway = 0;
            rank += removeLightest();
        }
        Slot<V> slot = new Slot<>(fresh.get(), rank);
        slots.put(key, slot);
        return slot.counters;
    }

    private long removeLightest() {
        Map.Entry<K, Slot<V>> lightest = null;
        for (Map.Entry<K, Slot<V>> entry : slots.entrySet()) {
            if (lightest == null || entry.getValue().rank < lightest.getValue().rank) lightest = entry;
        }
        long rank = Check.present(lightest).getValue().rank;
        slots.remove(Check.present(lightest).getKey());
        return rank;
    }

    /** The keys in the table, with what was counted since they entered it. */
    Map<K, V> all() {
        Map<K, V> all = new HashMap<>();
        slots.forEach((key, slot) -> all.put(key, slot.counters));
        return all;
    }
}
