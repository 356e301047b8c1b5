package io.binnacle.archive.history;

import io.binnacle.archive.Prefetch;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.format.Change;
import io.binnacle.archive.format.DamagedObject;
import io.binnacle.archive.format.DeltaReader;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Item;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One pass over a timeline's objects, which passes each revision to the emitter once. */
final class TimelineScan {
    private static final int FETCHERS = 6;
    /** Changes that a restarted writer receives within this time are its backlog, so their real times are unknown. */
    private static final int CATCH_UP_SECONDS = 1;

    private final ChangeLog log;
    private final Timeline timeline;
    private final EntryEmitter emitter;
    /** The first revision that is not accounted for. */
    private long next;
    /** How many of the writer's heartbeats ({@link Fact.Seen}) lie before {@code next}. */
    private int heartbeatsPassed;

    private Instant undatedUntil = Instant.MIN;
    /** Why the deltas before {@code next} could not be read. */
    private @Nullable String damage;

    TimelineScan(ChangeLog log, EntryEmitter emitter) {
        this.log = log;
        this.timeline = log.timeline();
        this.emitter = emitter;
    }

    ChangeLog.Extent run(ChangeLog.Span span) throws IOException {
        next = span.first();
        List<Item> deltas = timeline.deltas().stream()
                .filter(delta -> delta.last() >= span.first() && delta.first() <= span.last())
                .sorted(Comparator.comparingLong(Item::first))
                .toList();
        try (Prefetch prefetch = new Prefetch(log.reader(), deltas, log.scratch(), FETCHERS)) {
            for (Item delta : deltas) {
                try (DeltaReader changes = prefetch.next()) {
                    withoutDeltas(delta.first() - 1);
                    fromDelta(delta, changes, span.last());
                } catch (DamagedObject damaged) {
                    if (damage == null) damage = damaged.getMessage();
                }
            }
        }
        withoutDeltas(span.last());
        return emitter.end();
    }

    private void fromDelta(Item delta, DeltaReader changes, long last) throws IOException {
        long first = next;
        if (followsSilence(delta)) {
            undatedUntil = delta.firstTime().plusSeconds(CATCH_UP_SECONDS);
            emitter.undated(first, delta.firstTime(), "no backup was written for a while before");
        }
        for (Change change; (change = changes.next()) != null; ) {
            if (change.revision() < first || change.revision() > last) continue;
            Instant time = Instant.EPOCH.plusNanos(change.timeNanos());
            if (time.isAfter(undatedUntil)) undatedUntil = Instant.MIN;
            emitter.change(change.delete(), change.pair(), time, time.isAfter(undatedUntil));
            next = change.revision() + 1;
        }
    }

    /** Whether the writer may have been down before a delta. */
    private boolean followsSilence(Item delta) {
        List<Fact.Seen> heartbeats = timeline.seen();
        while (heartbeatsPassed < heartbeats.size()
                && heartbeats.get(heartbeatsPassed).revision() < delta.first()) heartbeatsPassed++;
        if (heartbeatsPassed == 0 || delta.events() == 0) return false;
        Fact.Seen heartbeat = heartbeats.get(heartbeatsPassed - 1);
        return heartbeat.revision() == delta.first() - 1 && heartbeat.silentUntil(delta.firstTime());
    }

    /** Accounts for the revisions up to {@code last}, which no readable delta holds. */
    private void withoutDeltas(long last) throws IOException {
        if (next <= last) {
            for (Item base : timeline.bases()) {
                if (next <= Math.min(base.last(), last)) fromBase(base, Math.min(base.last(), last));
            }
            gap(last, "no delta holds them");
        }
        damage = null;
    }

    private void fromBase(Item base, long last) throws IOException {
        Path file = log.scratch().resolve("base");
        try {
            log.reader().readBase(base, file, false, unused -> {});
            try (BaseHistory history = log.bases().open(file)) {
                gap(Math.min(history.compactRevision(), last), "they were compacted, and no delta holds them");
                if (next > last) return;
                emitter.undated(next, base.time(), damage == null ? "they come from " + base.path() : damage);
                history.changes(next, last, (delete, pair) -> emitter.change(delete, pair, base.time(), false));
                next = last + 1;
            }
        } catch (DamagedObject damaged) {
            if (damage == null) damage = damaged.getMessage();
        } finally {
            Files.deleteIfExists(file);
        }
    }

    private void gap(long last, String reason) throws IOException {
        if (next > last) return;
        emitter.gap(new ChangeLogEntry.Gap(next, last, damage == null ? reason : damage));
        next = last + 1;
    }
}
