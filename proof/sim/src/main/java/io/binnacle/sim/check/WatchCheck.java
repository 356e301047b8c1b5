package io.binnacle.sim.check;

import io.binnacle.api.etcdserverpb.WatchCreateRequest.FilterType;
import io.binnacle.api.mvccpb.Event;
import io.binnacle.sim.client.KeySpan;
import io.binnacle.sim.client.WatchLog;
import io.binnacle.sim.world.Violation;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a watcher received every change in its range exactly once, in order and in whole revisions, with no
 * progress notification ahead of the changes.
 */
final class WatchCheck {

    private static final String NAME = "watch";
    private static final int SHOWN = 8;

    private final KvHistory history;
    private final Set<Long> compactions;
    private final WatchLog log;
    private final KeySpan range;
    /** The next expected change, as a revision and a position within it. All earlier changes have been received. */
    private long revision;

    private int place;
    private int heard;
    private boolean unfinished; // awaiting the last fragment of a response

    private WatchCheck(KvHistory history, Set<Long> compactions, WatchLog log) {
        this.history = history;
        this.compactions = compactions;
        this.log = log;
        this.range = KeySpan.of(log.request().getKey(), log.request().getRangeEnd());
    }

    /** Checks a watcher's log. It must be whole if the watcher had time to receive everything. */
    static void check(KvHistory history, Set<Long> compactions, WatchLog log, boolean hadTime) {
        boolean whole = hadTime && !log.mayEnd;
        if (whole && log.heard().isEmpty()) throw new Violation(NAME, log.name() + " was never created");
        WatchCheck check = new WatchCheck(history, compactions, log);
        long compactedAt = 0;
        for (WatchLog.Heard heard : log.heard()) {
            check.heard++;
            switch (heard) {
                case WatchLog.Created(long from) -> check.goOn(from);
                case WatchLog.Events events -> check.hear(events);
                case WatchLog.Progress(long upTo) -> check.progress(upTo);
                case WatchLog.Compacted(long compacted) -> {
                    if (compacted <= compactedAt) {
                        check.wrong("compaction " + compacted + " after " + compactedAt, null);
                    }
                    compactedAt = compacted;
                    if (check.revision < compacted) check.seek(compacted, 0);
                }
            }
        }
        check.skipReplaced(history.revision(), null);
        if (whole && check.next() != null) check.wrong("it never received", check.next());
    }

    /** A watcher that loses its stream between fragments requests its last revision again and receives all of it. */
    private void goOn(long from) {
        boolean first = heard == 1;
        if (first || (unfinished && from <= revision)) seek(from, 0);
    }

    private void hear(WatchLog.Events events) {
        for (Event event : events.events()) {
            skipReplaced(event.getKv().getModRevision(), event);
            Event expected = next();
            if (expected == null || !matches(expected, event)) {
                wrong("it received " + KvCheck.text(event) + " instead of", expected);
            }
            if (events.headerRevision() < revision) {
                wrong("header revision " + events.headerRevision() + " below", expected);
            }
            seek(revision, place + 1);
        }
        unfinished = events.fragment();
        if (!unfinished) skipReplaced(events.events().getLast().getKv().getModRevision(), null);
        Event following = next();
        boolean within = revision == events.events().getLast().getKv().getModRevision();
        if (within && following != null && !events.fragment()) {
            wrong("a response ends in the middle of a revision, before", following);
        }
    }

    /** As in etcd, a compaction keeps of its own revision only each key's last change, so the others may be missing. */
    private void skipReplaced(long upTo, @Nullable Event received) {
        for (Event each = next(); each != null && revision <= upTo && compactions.contains(revision); each = next()) {
            var key = each.getKv().getKey();
            var later = history.changes(revision).stream().skip(place + 1L);
            if (received != null && matches(each, received)) return;
            if (later.noneMatch(change -> change.getKv().getKey().equals(key))) return;
            seek(revision, place + 1);
        }
    }

    private boolean matches(Event expected, Event heard) {
        if (expected.getType() != heard.getType() || !expected.getKv().equals(heard.getKv())) return false;
        if (!log.request().getPrevKv()) return !heard.hasPrevKv();
        return !heard.hasPrevKv() || heard.getPrevKv().equals(expected.getPrevKv()); // absent if compacted
    }

    private void progress(long upTo) {
        if (upTo > history.revision()) wrong("progress " + upTo + " beyond the history", null);
        skipReplaced(upTo, null);
        Event missing = next();
        if (missing != null && revision <= upTo) wrong("progress " + upTo + " ahead of", missing);
    }

    /** Moves to the first change in the range, from this position within this revision on. */
    private void seek(long fromRevision, int fromPlace) {
        place = fromPlace;
        for (revision = fromRevision; revision <= history.revision(); revision++) {
            List<Event> changes = history.changes(revision);
            for (; place < changes.size(); place++) {
                if (wants(changes.get(place))) return;
            }
            place = 0;
        }
    }

    private @Nullable Event next() {
        List<Event> changes = history.changes(revision);
        return place < changes.size() ? changes.get(place) : null;
    }

    private boolean wants(Event event) {
        FilterType filter = event.getType() == Event.EventType.PUT ? FilterType.NOPUT : FilterType.NODELETE;
        if (log.request().getFiltersList().contains(filter)) return false;
        return range.holds(KvHistory.name(event.getKv().getKey()));
    }

    private void wrong(String what, @Nullable Event expected) {
        throw new Violation(
                NAME,
                log.name() + " [" + log.request().getKey().toStringUtf8() + ", "
                        + log.request().getRangeEnd().toStringUtf8() + "): " + what + " "
                        + (expected == null ? "nothing" : KvCheck.text(expected)) + " (revision " + revision
                        + "), having heard " + lately());
    }

    /** A short summary of the most recent responses. */
    private String lately() {
        return log.heard().subList(Math.max(0, heard - SHOWN), heard).stream()
                .map(WatchCheck::summary)
                .toList()
                .toString();
    }

    private static String summary(WatchLog.Heard one) {
        if (!(one instanceof WatchLog.Events events)) return one.toString();
        return "Events[" + events.events().getFirst().getKv().getModRevision() + ".."
                + events.events().getLast().getKv().getModRevision() + "]";
    }
}
