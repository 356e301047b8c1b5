package io.binnacle.member.safety.autopilot.space;

import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.mvcc.MvccView;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Has the store counted on another thread, one survey at a time. The more there is to count, the longer it rests, so
 * that it takes a small and fixed share of a processor. Core thread only.
 */
final class Surveys {

    private static final long REST_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);
    /** The pause between surveys, per record: about twenty times what it takes to count one. */
    private static final long REST_NANOS_PER_RECORD = 1_000;
    /** The rest is this many times as long while nothing depends on the result. */
    private static final int LOW_USE_FACTOR = 10;

    /**
     * One result.
     *
     * @param history counted only if the store or its index is nearly full
     * @param wantedBytes what was in use, or would have been with the writes that waited
     */
    record Survey(PrefixSizes sizes, HistorySizes history, long revision, long usedBytes, long wantedBytes) {
        static final Survey NONE = new Survey(PrefixSizes.NONE, HistorySizes.NONE, -1, 0, 0);
    }

    private final LocalMember member;
    private final SpaceGuard guard;
    private final Offload offload;

    private Survey last = Survey.NONE;
    private boolean running;
    private long endedNanos;

    Surveys(LocalMember member, SpaceGuard guard, Offload offload) {
        this.member = member;
        this.guard = guard;
        this.offload = offload;
    }

    /** Whether writes wait for a survey to begin. */
    boolean isUrgent() {
        return !running && guard.wantedBytes() != 0;
    }

    /** Whether the key index and the leases near the size at which puts are refused. */
    boolean isIndexFull() {
        return MemoryUse.heldBytes(member.published()) >= HeapShares.PROCESS.indexBytes() / 4 * 3;
    }

    Survey last() {
        return last;
    }

    void ended(Survey result) {
        last = result;
        guard.keys(result.sizes().keys());
        running = false;
        endedNanos = member.clock().nanoTime();
    }

    boolean isDue() {
        if (running) return false;
        if (isUrgent() || last.revision() < 0) return true;
        long used = member.database().backend().usedBytes();
        boolean limited = !guard.limits().isEmpty();
        if (!limited && used == last.usedBytes() && member.published().kv().revision() == last.revision()) return false;
        long records = last.sizes().all().keys() + last.history().records();
        long rest = Math.max(REST_NANOS_MIN, records * REST_NANOS_PER_RECORD);
        boolean belowLow = !limited
                && !isIndexFull()
                && Math.max(used, last.wantedBytes()) < guard.marks().low();
        return member.clock().nanoTime() - endedNanos >= (belowLow ? LOW_USE_FACTOR * rest : rest);
    }

    /** The result must come back to {@link #ended}. */
    void begin(Consumer<Survey> then) {
        running = true;
        List<SpaceGuard.Limit> limits = guard.limits();
        long[] before = limits.stream().mapToLong(limit -> limit.bytes.get()).toArray();
        List<Bytes> asked = Stream.concat(
                        limits.stream().map(limit -> limit.prefix),
                        guard.refused().stream().filter(prefix -> !prefix.isEmpty()))
                .toList();
        MvccView view = member.published().kv();
        long used = member.database().backend().usedBytes();
        long wanted = Math.max(used, guard.wantedBytes());
        boolean full = wanted >= guard.marks().low() || isIndexFull();
        offload.run(() -> {
            PrefixSizes sizes = PrefixSizes.take(view.index(), asked);
            for (int at = 0; at < before.length; at++) {
                SpaceGuard.Limit limit = limits.get(at);
                long bytes = limit.bytes.addAndGet(sizes.of(limit.prefix).bytes() - before[at]);
                if (bytes < limit.bytesMax - limit.bytesMax / 10) limit.reached = false;
            }
            HistorySizes history = full ? HistorySizes.of(view) : HistorySizes.NONE;
            then.accept(new Survey(sizes, history, view.revision(), used, wanted));
        });
    }
}
