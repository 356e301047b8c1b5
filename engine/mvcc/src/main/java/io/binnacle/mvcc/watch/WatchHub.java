package io.binnacle.mvcc.watch;

import io.binnacle.base.HeapShares;
import io.binnacle.base.SharedBudget;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.mvcc.EventBatch;
import io.binnacle.mvcc.MvccStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToLongFunction;

/** A member's watch subsystem: one shard per event loop, plus the catch-up agent. */
public final class WatchHub {

    private final List<WatchShard> shards;
    private final WatchCatchUp catchUp;
    private final WatchCounts counts = new WatchCounts();
    private final SharedBudget watcherBytes = new SharedBudget(HeapShares.PROCESS.watcherBytes());

    /**
     * Creates a hub with one shard per loop.
     *
     * @param loops one for each event loop that serves clients
     * @param waker wakes the {@link #catchUp} agent
     */
    public WatchHub(List<? extends WatchLoop> loops, WatchSource source, WatchLimits limits, Clock clock, Waker waker) {
        EarlierViews earlier = new EarlierViews(
                clock,
                () -> lowest(WatchShard::servedRevision),
                () -> source.defragmenting() ? Long.MAX_VALUE : lowest(WatchShard::offeredRevision));
        this.catchUp = new WatchCatchUp(source, limits, waker, loops.size(), earlier);
        List<WatchShard> made = new ArrayList<>();
        for (WatchLoop loop : loops) {
            made.add(new WatchShard(loop, source, limits, catchUp, counts, watcherBytes, clock));
        }
        this.shards = List.copyOf(made);
    }

    /**
     * Publishes changes in revision order, after a view containing them has been published. Apply thread only. Costs an
     * offer and at most one wakeup per shard with watchers, and never blocks.
     */
    public void publish(List<EventBatch> batches) {
        for (int at = 0; at < batches.size(); at++) {
            if (batches.get(at).isEmpty()) continue;
            PublishedBatch batch = PublishedBatch.of(batches.get(at));
            for (int shard = 0; shard < shards.size(); shard++) {
                shards.get(shard).offer(batch);
            }
        }
        for (int shard = 0; shard < shards.size(); shard++) shards.get(shard).wake();
    }

    /** Call on the apply thread before a compaction takes effect, so that it cancels no watcher that keeps up. */
    public void compacting(MvccStore store) {
        if (watchers() > 0) catchUp.keep(store.privateView());
    }

    private long lowest(ToLongFunction<WatchShard> revision) {
        return shards.stream().mapToLong(revision).min().orElse(Long.MAX_VALUE);
    }

    /**
     * Signals that the store was replaced by a newer one, from which watchers read the events they missed. Call on the
     * apply thread after publishing the new store's view.
     */
    public void replaced() {
        catchUp.earlier.clear(false);
        for (WatchShard shard : shards) {
            shard.reset();
            shard.wake();
        }
    }

    /** The shard of a loop. Use it only on that loop. */
    public WatchShard shard(int loop) {
        return shards.get(loop);
    }

    /** The agent that reads history for watchers that are behind. */
    public Agent catchUp() {
        return catchUp;
    }

    /** Metrics on responses sent to watchers. Thread-safe. */
    public WatchCounts counts() {
        return counts;
    }

    /** The heap that watchers may take, a quarter of it. Further ones are refused. Thread-safe. */
    public SharedBudget watcherBytes() {
        return watcherBytes;
    }

    /** The number of streams. Thread-safe. */
    public int streams() {
        return shards.stream().mapToInt(WatchShard::streams).sum();
    }

    /** The number of revisions published but not yet delivered, counted once per loop with watchers. Thread-safe. */
    public int pending() {
        return shards.stream().mapToInt(WatchShard::pending).sum();
    }

    /** The number of watchers. Thread-safe. */
    public int watchers() {
        return shards.stream().mapToInt(WatchShard::watchers).sum();
    }

    /** The number of watchers catching up from the store. Thread-safe. */
    public int slowWatchers() {
        return shards.stream().mapToInt(WatchShard::slowWatchers).sum();
    }
}
