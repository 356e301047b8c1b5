package io.binnacle.member.serving.service;

import io.binnacle.base.Bytes;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** Counts calls by the client's reported API version and by type, unary or streaming. Thread-safe. */
public final class ClientRequests {

    /** Maximum distinct versions. The values come from clients, so they must be bounded. */
    private static final int VERSIONS_MAX = 100;

    /** A longer text is no version, and would be held for good. */
    private static final int VERSION_BYTES_MAX = 256;

    private static final Bytes UNKNOWN = Bytes.utf8("unknown");

    private final Map<Bytes, LongAdder> unary = new ConcurrentHashMap<>();
    private final Map<Bytes, LongAdder> streams = new ConcurrentHashMap<>();

    /** Visits the count for each version. */
    @FunctionalInterface
    public interface Visitor {
        /** Receives the call count for one version and call type. */
        void visit(String version, boolean stream, long count);
    }

    /** Counts a call. The version is null if the client reported none. */
    public void count(@Nullable Bytes version, boolean stream) {
        Map<Bytes, LongAdder> counts = stream ? streams : unary;
        Bytes key = version == null || version.length() > VERSION_BYTES_MAX ? UNKNOWN : version;
        LongAdder known = counts.get(key);
        if (known == null) {
            known = counts.computeIfAbsent(
                    counts.size() < VERSIONS_MAX ? key.compact() : UNKNOWN, same -> new LongAdder());
        }
        known.increment();
    }

    public void forEach(Visitor visitor) {
        unary.forEach((version, count) -> visitor.visit(version.toUtf8(), false, count.sum()));
        streams.forEach((version, count) -> visitor.visit(version.toUtf8(), true, count.sum()));
    }
}
