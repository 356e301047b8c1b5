package io.binnacle.member.state.commands;

import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Histogram;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Lazily created duration histograms, by request kind and success or failure. Thread-safe. */
public final class KindDurations {

    private final Supplier<Histogram> empty;
    private final Map<Kind, Histogram> succeeded = new ConcurrentHashMap<>();
    private final Map<Kind, Histogram> failed = new ConcurrentHashMap<>();

    KindDurations(Supplier<Histogram> empty) {
        this.empty = empty;
    }

    /** Visits each histogram that has observations. */
    @FunctionalInterface
    public interface Visitor {
        /** Visits the durations of the successful or failed requests of one kind. */
        void visit(Kind kind, boolean succeeded, Histogram durations);
    }

    public void observe(Kind kind, boolean success, long nanos) {
        Map<Kind, Histogram> byKind = success ? succeeded : failed;
        Histogram histogram = byKind.get(kind); // unlike computeIfAbsent, this never locks
        if (histogram == null) histogram = byKind.computeIfAbsent(kind, unused -> empty.get());
        histogram.observeNanos(nanos);
    }

    public void forEach(Visitor visitor) {
        new TreeMap<>(failed).forEach((kind, durations) -> visitor.visit(kind, false, durations));
        new TreeMap<>(succeeded).forEach((kind, durations) -> visitor.visit(kind, true, durations));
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
