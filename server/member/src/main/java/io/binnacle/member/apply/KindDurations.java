package io.binnacle.member.apply;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Check;
import io.binnacle.base.Histogram;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A histogram for each kind of request and whether it succeeded, made when it is first needed. Safe for all threads.
 */
public final class KindDurations {

    private final Supplier<Histogram> empty;
    private final Map<Kind, AtomicReference<@Nullable Histogram>> succeeded = slots();
    private final Map<Kind, AtomicReference<@Nullable Histogram>> failed = slots();

    KindDurations(Supplier<Histogram> empty) {
        this.empty = empty;
    }

    /** Filled once, then only read, so that threads may look things up without a lock. */
    private static Map<Kind, AtomicReference<@Nullable Histogram>> slots() {
        Map<Kind, AtomicReference<@Nullable Histogram>> slots = new EnumMap<>(Kind.class);
        for (Kind kind : Kind.values()) slots.put(kind, new AtomicReference<>());
        return slots;
    }

    /** Hears of each histogram that has observations. */
    @FunctionalInterface
    public interface Visitor {
        /** Of requests of a kind that succeeded, or that did not. */
        void visit(Kind kind, boolean succeeded, Histogram durations);
    }

    /** Records how long one request took. */
    public void observe(Kind kind, boolean success, long nanos) {
        AtomicReference<@Nullable Histogram> slot = Check.present((success ? succeeded : failed).get(kind));
        Histogram histogram = slot.get();
        if (histogram == null) {
            slot.compareAndSet(null, empty.get());
            histogram = Check.present(slot.get());
        }
        histogram.observeNanos(nanos);
    }

    /** All that were ever needed. */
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

    /** The kind as etcd names it, such as {@code LeaseGrant}; {@code Unknown} for those that it does not name. */
    public static String nameOf(Kind kind) {
        if (kind == Kind.NONE || kind == Kind.LEGACY) return "Unknown";
        StringBuilder name = new StringBuilder();
        for (String word : kind.name().split("_", -1)) {
            name.append(word.charAt(0)).append(word.substring(1).toLowerCase(Locale.ROOT));
        }
        return name.toString();
    }
}
