package io.binnacle.member.state.commands;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Check;
import io.binnacle.base.Histogram;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Lazily created duration histograms, by request kind and success or failure. Thread-safe. */
public final class KindDurations {

    private final Supplier<Histogram> empty;
    private final Map<Kind, AtomicReference<@Nullable Histogram>> succeeded = slots();
    private final Map<Kind, AtomicReference<@Nullable Histogram>> failed = slots();

    KindDurations(Supplier<Histogram> empty) {
        this.empty = empty;
    }

    /** Filled once and read-only afterwards, so lookups need no lock. */
    private static Map<Kind, AtomicReference<@Nullable Histogram>> slots() {
        Map<Kind, AtomicReference<@Nullable Histogram>> slots = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) slots.put(kind, new AtomicReference<>());
        return slots;
    }

    /** Visits each histogram that has observations. */
    @FunctionalInterface
    public interface Visitor {
        /** Visits the durations of the successful or failed requests of one kind. */
        void visit(Kind kind, boolean succeeded, Histogram durations);
    }

    public void observe(Kind kind, boolean success, long nanos) {
        AtomicReference<@Nullable Histogram> slot = Check.present((success ? succeeded : failed).get(kind));
        Histogram histogram = slot.get();
        if (histogram == null) {
            slot.compareAndSet(null, empty.get());
            histogram = Check.present(slot.get());
        }
        histogram.observeNanos(nanos);
    }

    public void forEach(Visitor visitor) {
        forEach(failed, false, visitor);
        forEach(succeeded, true, visitor);
    }

    private static void forEach(
            Map<Kind, AtomicReference<@Nullable Histogram>> slots, boolean success, Visitor visitor) {
        slots.forEach((kind, slot) -> {
            Histogram histogram = slot.get();
            if (histogram != null) visitor.visit(kind, success, histogram);
        });
    }

    /** etcd's name for the kind, such as {@code LeaseGrant}, or {@code Unknown} if it has none. */
    public static String nameOf(Kind kind) {
        if (kind == Kind.NONE || kind == Kind.LEGACY) return "Unknown";
        StringBuilder name = new StringBuilder();
        for (String word : kind.name().split("_", -1)) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }
}
