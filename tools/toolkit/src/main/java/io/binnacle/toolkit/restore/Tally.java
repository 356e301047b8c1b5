package io.binnacle.toolkit.restore;

import java.util.EnumMap;
import java.util.Map;

/** Counts differences by their kind. */
public final class Tally {
    private final Map<Difference.Kind, Long> counts = new EnumMap<>(Difference.Kind.class);

    public void count(Difference.Kind kind) {
        counts.merge(kind, 1L, Long::sum);
    }

    public long of(Difference.Kind kind) {
        return counts.getOrDefault(kind, 0L);
    }

    long changes() {
        return Difference.Kind.CHANGES.stream().mapToLong(this::of).sum();
    }

    /** The number of keys in the second state. */
    public long remaining() {
        return of(Difference.Kind.ADDED) + of(Difference.Kind.CHANGED) + of(Difference.Kind.UNCHANGED);
    }

    public void addTo(Summary summary) {
        for (Difference.Kind kind : Difference.Kind.values()) summary.put(kind.word(), of(kind));
    }
}
