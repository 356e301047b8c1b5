package io.binnacle.mvcc.watch;

import io.binnacle.mvcc.watch.Watcher.State;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * The watchers of a shard that wait for the member, and not for their clients. Most must catch up from the store, and a
 * catch-up round runs for some of those. Confined to the shard's loop.
 */
final class LateWatchers {

    /** The streams with a watcher whose events wait because other clients fill the member's buffers. */
    final Set<WatchStream> awaitingMemory = new HashSet<>();

    private final WatchShard shard;
    private final WatchLoop loop;
    private final WatchLimits limits;
    private final WatchCatchUp catchUp;
    private final Set<Watcher> waiting = new LinkedHashSet<>();
    private boolean roundRuns;
    private volatile int count;

    LateWatchers(WatchShard shard, WatchLoop loop, WatchLimits limits, WatchCatchUp catchUp) {
        this.shard = shard;
        this.loop = loop;
        this.limits = limits;
        this.catchUp = catchUp;
    }

    /** The number of watchers that must catch up from the store. Thread-safe. */
    int count() {
        return count;
    }

    boolean isEmpty() {
        return !roundRuns && waiting.isEmpty() && awaitingMemory.isEmpty();
    }

    void add(Watcher watcher) {
        watcher.become(State.UNSYNCED);
        waiting.add(watcher);
        count = waiting.size();
    }

    void remove(Watcher watcher) {
        waiting.remove(watcher);
        count = waiting.size();
    }

    void clear() {
        waiting.clear();
        awaitingMemory.clear();
        count = 0;
    }

    /** Starts a catch-up round for some of the waiting watchers, grouping those that are about equally far behind. */
    void startRound() {
        if (roundRuns || waiting.isEmpty()) return;
        List<CatchUpRound.Entry> entries = new ArrayList<>();
        Iterator<Watcher> each = waiting.iterator();
        long from = 0;
        int looked = 0;
        while (each.hasNext() && entries.size() < limits.roundWatchers() && looked++ < 8 * limits.roundWatchers()) {
            Watcher watcher = each.next();
            if (!watcher.stream.flow.room()) { // its events could not be sent anyway
                each.remove();
                watcher.stream.lags(watcher);
                continue;
            }
            if (entries.isEmpty()) from = watcher.next;
            if (watcher.next < from || watcher.next - from > limits.roundRecords()) continue;
            watcher.become(State.SCANNED);
            each.remove();
            entries.add(new CatchUpRound.Entry(
                    watcher, watcher.group.range, watcher.flavor, watcher.next, watcher.compacted));
        }
        count = waiting.size() + entries.size();
        if (entries.isEmpty()) return;
        catchUp.submit(new CatchUpRound(entries, done -> loop.execute(() -> shard.change(() -> finish(done)))));
        roundRuns = true;
    }

    private void finish(CatchUpRound.Result result) {
        roundRuns = false;
        for (CatchUpRound.Served served : result.served()) {
            Watcher watcher = served.entry().watcher();
            if (!watcher.is(State.SCANNED)) continue;
            switch (served) {
                case CatchUpRound.Compacted(var unused, long revision) -> watcher.stream.compacted(watcher, revision);
                case CatchUpRound.Broken(var unused, RuntimeException why) -> watcher.stream.fail(why);
                case CatchUpRound.Read(var unused, CatchUpRound.Found found) -> give(watcher, found, result.revision());
            }
        }
        count = waiting.size();
        startRound();
    }

    private void give(Watcher watcher, CatchUpRound.Found found, long revision) {
        for (Payload payload : found.payloads()) {
            if (!watcher.stream.flow.takesRead(payload.eventBytes())) {
                watcher.next = payload.firstRevision;
                watcher.stream.lags(watcher);
                return;
            }
            watcher.seen = Math.max(watcher.seen, revision);
            watcher.stream.send(watcher, payload);
            if (!watcher.is(State.SCANNED)) return; // the client disconnected
        }
        watcher.next = Math.max(watcher.next, found.reached());
        if (found.longer() != null && !watcher.stream.flow.takesRead(heldBytes(found.longer()))) {
            watcher.stream.lags(watcher);
        } else if (found.longer() != null) {
            watcher.seen = Math.max(watcher.seen, revision);
            watcher.stream.send(watcher, found.longer());
        } else if (watcher.next > revision) {
            shard.settle(watcher);
        } else {
            add(watcher);
        }
    }

    /** A long response is read as the client takes it, so it holds one event and its previous pair at most. */
    private long heldBytes(LongRevision events) {
        return Math.min(events.eventBytes(), 2L * limits.fragmentBytes());
    }
}
