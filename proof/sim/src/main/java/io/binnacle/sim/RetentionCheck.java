package io.binnacle.sim;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.CompactionRequest;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.base.Check;
import io.binnacle.member.cluster.CompactionPolicy;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccView;
import io.binnacle.sim.client.Operation;
import io.binnacle.sim.client.Records;
import io.binnacle.sim.client.WatchLog;
import io.binnacle.sim.fault.Faults;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * Turns auto-compaction on in one seed of four, and checks that it keeps a whole period of history. Clients compact
 * only what the auditing watchers have seen, but members do not wait for them. So this class also records the applied
 * changes, to fill the gaps in those watchers' logs.
 */
final class RetentionCheck {

    private static final long SECOND = 1_000_000_000L;

    private final World world;
    private final Records records;
    /** 0 if auto-compaction is off. */
    private final long periodNanos;
    /** Whether the autopilot may compact, at any age. */
    private final boolean autopilotCompacts;
    /** When each revision was first seen on a member. Those in between appeared with the next one. */
    private final TreeMap<Long, Long> firstSeenNanos = new TreeMap<>(Map.of(1L, 0L));

    private final Map<Long, EventBatch> applied = new HashMap<>();
    private long compacted;

    RetentionCheck(World world, Records records, boolean autopilotCompacts) {
        this.autopilotCompacts = autopilotCompacts;
        this.world = world;
        this.records = records;
        SplittableRandom random = world.stream("auto-compaction");
        this.periodNanos = random.nextInt(4) == 0 ? random.nextLong(SECOND, 8 * SECOND) : 0;
    }

    private boolean onlyClientsCompact() {
        return periodNanos == 0 && !autopilotCompacts;
    }

    CompactionPolicy policy() {
        return periodNanos == 0 ? new CompactionPolicy.Off() : new CompactionPolicy.Periodic(periodNanos);
    }

    /** Whether nothing is left for auto-compaction to do on this member. */
    boolean isDone(Life life) {
        MvccView now = life.member().published().kv();
        return periodNanos == 0 || now.compactRevision() == now.revision();
    }

    void changed(List<EventBatch> batches) {
        if (onlyClientsCompact()) return;
        for (EventBatch batch : batches) {
            if (!batch.isEmpty()) applied.putIfAbsent(batch.revision(), batch);
        }
    }

    /**
     * Checks the age of a compaction that a member began by itself. It then enters the history as if a client had
     * requested it at the earliest time allowed, so that the other checkers expect its effects.
     */
    void look(Life life) {
        if (onlyClientsCompact()) return;
        MvccView now = life.member().published().kv();
        if (now.revision() > firstSeenNanos.lastKey()) firstSeenNanos.put(now.revision(), world.now());
        if (now.compactRevision() <= compacted) return;
        compacted = now.compactRevision();
        CompactionRequest request =
                CompactionRequest.newBuilder().setRevision(compacted).build();
        long seenNanos = Check.present(firstSeenNanos.ceilingEntry(compacted)).getValue();
        long allowedNanos = seenNanos + (autopilotCompacts ? 0 : (long) (periodNanos / (1 + Faults.driftMax())));
        for (Operation operation : records.operations().reversed()) {
            if (!(operation.request() instanceof CompactionRequest asked) || asked.getRevision() != compacted) continue;
            // A member may have chosen the same revision, and then the client is refused.
            if (world.now() >= allowedNanos) records.add(new Operation(0, request, operation.calledNanos()));
            return;
        }
        if (world.now() < allowedNanos) {
            throw new Violation(
                    "compaction",
                    "revision " + compacted + " was compacted at the age of " + (world.now() - seenNanos) + " ns, but "
                            + periodNanos + " ns are to be kept");
        }
        records.add(new Operation(0, request, allowedNanos));
    }

    /** The auditor's log, with whatever compactions took from it: whole revisions, and previous values. */
    WatchLog completed(WatchLog auditor) {
        if (onlyClientsCompact()) return auditor;
        List<Event> events = new ArrayList<>();
        for (WatchLog.Heard heard : auditor.heard()) {
            if (heard instanceof WatchLog.Events some) events.addAll(some.events());
            if (!(heard instanceof WatchLog.Compacted(long upTo))) continue;
            long last = events.isEmpty() ? 1 : events.getLast().getKv().getModRevision();
            for (long revision = last + 1; revision < upTo; revision++) events.addAll(applied(revision));
        }
        WatchLog whole = new WatchLog(auditor.name(), auditor.key(), auditor.rangeEnd(), false, false, true);
        if (!events.isEmpty()) whole.add(new WatchLog.Events(0, withPreviousValues(events), false, 0));
        return whole;
    }

    private List<Event> applied(long revision) {
        EventBatch batch = applied.get(revision);
        if (batch == null) throw new Violation("history", "no member was seen to apply revision " + revision);
        List<Event> events = new ArrayList<>();
        for (var change : batch.events()) {
            try {
                KeyValue pair = KeyValue.parseFrom(change.keyValue().asByteBuffer());
                events.add(Event.newBuilder()
                        .setType(change.put() ? Event.EventType.PUT : Event.EventType.DELETE)
                        .setKv(pair.toBuilder().setModRevision(revision))
                        .build());
            } catch (InvalidProtocolBufferException malformed) {
                throw new IllegalStateException("malformed record", malformed);
            }
        }
        return events;
    }

    /** A previous value is the one from before the revision, even if that changes its key twice. */
    private static List<Event> withPreviousValues(List<Event> events) {
        Map<ByteString, KeyValue> before = new HashMap<>();
        List<Event> whole = new ArrayList<>();
        int taken = 0;
        for (Event event : events) {
            for (; events.get(taken).getKv().getModRevision() < event.getKv().getModRevision(); taken++) {
                KeyValue pair = events.get(taken).getKv();
                boolean put = events.get(taken).getType() == Event.EventType.PUT;
                before.compute(pair.getKey(), (_, _) -> put ? pair : null);
            }
            KeyValue previous = before.get(event.getKv().getKey());
            whole.add(
                    previous == null || event.hasPrevKv()
                            ? event
                            : event.toBuilder().setPrevKv(previous).build());
        }
        return whole;
    }
}
