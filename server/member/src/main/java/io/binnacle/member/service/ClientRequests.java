package io.binnacle.member.service;

import io.binnacle.base.Bytes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts calls by the version of the API that their client names, and by whether they stream. Safe for all threads. */
public final class ClientRequests {

    /** Versions told apart; clients write them, so there must be a bound. */
    private static final int VERSIONS_MAX = 100;

    private static final Bytes UNKNOWN = Bytes.utf8("unknown");

    private final Map<Bytes, LongAdder> unary = new ConcurrentHashMap<>();
    private final Map<Bytes, LongAdder> streams = new ConcurrentHashMap<>();

    /** Hears of each version. */
    @FunctionalInterface
    public interface Visitor {
        /** Counts calls. */
        void visit(String version, boolean stream, long count);
    }

    /** A call came; a version of null is one that was not named. */
    public void count(@Nullable Bytes version, boolean stream) {
        Map<Bytes, LongAdder> counts = stream ? streams : unary;
        Bytes key = version == null ? UNKNOWN : version;
        LongAdder known = counts.get(key);
        if (known == null) {
            known = counts.computeIfAbsent(
                    counts.size() < VERSIONS_MAX ? key.compact() : UNKNOWN, same -> new LongAdder());
        }
        known.increment();
    }

    /** All versions that were named. */
    public void forEach(Visitor visitor) {
        unary.forEach((version, count) -> visitor.visit(version.toUtf8(), false, count.sum()));
        streams.forEach((version, count) -> visitor.visit(version.toUtf8(), true, count.sum()));
    }
}
