package io.binnacle.sim.check;

import io.binnacle.api.mvccpb.Event;
import io.binnacle.api.mvccpb.KeyValue;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.sim.client.WatchLog;
import io.binnacle.sim.world.Replies;
import io.binnacle.sim.world.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Puts a timeline's history together. Most of it is what the auditing watcher has received. Members compact without
 * waiting for that watcher, so the gaps come from what they have applied, or from the timeline before a fork.
 */
final class Lineage {

    private static final String NAME = "history";

    private final Map<Long, EventBatch> applied = new HashMap<>();
    private final KvHistory parent;
    private final long floor;
    private final long ceiling;

    /** A lineage that shares the parent's revisions at least up to {@code floor}, and at most up to {@code ceiling}. */
    Lineage(KvHistory parent, long floor, long ceiling) {
        this.parent = parent;
        this.floor = floor;
        this.ceiling = Math.min(ceiling, parent.revision());
    }

    long ceiling() {
        return ceiling;
    }

    void applied(List<EventBatch> batches) {
        for (EventBatch batch : batches) {
            if (!batch.isEmpty()) applied.putIfAbsent(batch.revision(), batch);
        }
    }

    /**
     * The history up to the auditor's last event, or up to the revision {@code atLeast}.
     *
     * @param mayMiss whether a compaction may have overtaken the auditor
     */
    KvHistory history(WatchLog auditor, boolean mayMiss, long atLeast) {
        KvHistory history = new KvHistory();
        List<Event> gathered = new ArrayList<>();
        for (WatchLog.Heard heard : auditor.heard()) {
            if (heard instanceof WatchLog.Compacted(long upTo)) {
                if (!mayMiss)
                    throw new Violation(NAME, "revisions were compacted before the auditor saw them: " + heard);
                append(history, gathered, true);
                fill(history, upTo - 1);
            }
            if (!(heard instanceof WatchLog.Events events)) continue;
            for (Event event : events.events()) {
                if (!gathered.isEmpty() && revision(gathered.getFirst()) != revision(event)) {
                    append(history, gathered, mayMiss);
                }
                gathered.add(event);
            }
        }
        append(history, gathered, mayMiss);
        fill(history, atLeast);
        return history;
    }

    private static long revision(Event event) {
        return event.getKv().getModRevision();
    }

    /** Moves one revision's events into the history. A compaction takes their previous values too. */
    private static void append(KvHistory history, List<Event> events, boolean mayLackPrevious) {
        if (events.isEmpty()) return;
        events.replaceAll(event -> {
            if (!mayLackPrevious || event.hasPrevKv()) return event;
            KeyValue previous = history.at(KvHistory.name(event.getKv().getKey()), history.revision());
            return previous == null || event.getKv().getCreateRevision() == revision(event)
                    ? event
                    : event.toBuilder().setPrevKv(previous).build();
        });
        history.append(revision(events.getFirst()), events);
        events.clear();
    }

    private void fill(KvHistory history, long upTo) {
        for (long revision = history.revision() + 1; revision <= upTo; revision++) {
            EventBatch batch = applied.get(revision);
            if (batch == null && revision > ceiling) {
                throw new Violation(NAME, "no member was seen to apply revision " + revision);
            }
            append(history, batch == null ? new ArrayList<>(parent.changes(revision)) : events(batch), true);
        }
    }

    private static List<Event> events(EventBatch batch) {
        List<Event> events = new ArrayList<>();
        for (var change : batch.events()) {
            KeyValue pair = Replies.parse(change.keyValue(), KeyValue.parser());
            events.add(Event.newBuilder()
                    .setType(change.put() ? Event.EventType.PUT : Event.EventType.DELETE)
                    .setKv(pair.toBuilder().setModRevision(batch.revision()))
                    .build());
        }
        return events;
    }

    /** The last revision that a history shares with the parent. Fails if the fork has lost what it had to keep. */
    long inherited(KvHistory history) {
        long shared = 1;
        while (shared < ceiling && history.changes(shared + 1).equals(parent.changes(shared + 1))) shared++;
        if (shared < floor) {
            throw new Violation(NAME, "the fork had to keep the revisions up to " + floor + ", but ends at " + shared);
        }
        return shared;
    }
}
