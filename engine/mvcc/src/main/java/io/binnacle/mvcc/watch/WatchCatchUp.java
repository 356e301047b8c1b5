package io.binnacle.mvcc.watch;

import io.binnacle.backend.StoreDamage;
import io.binnacle.io.Agent;
import io.binnacle.io.Waker;
import io.binnacle.mvcc.MvccView;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;

/**
 * The agent that reads the history that watchers missed. Each shard has at most one round pending, and each iteration
 * runs one round. The watchers that arrive during a shard's round share its next one.
 */
final class WatchCatchUp implements Agent {

    final EarlierViews earlier;

    private final WatchSource source;
    private final WatchLimits limits;
    private final Waker waker;
    private final Queue<CatchUpRound> inbox;
    private long expiryNanos = Long.MAX_VALUE;

    WatchCatchUp(WatchSource source, WatchLimits limits, Waker waker, int shards, EarlierViews earlier) {
        this.earlier = earlier;
        this.source = source;
        this.limits = limits;
        this.waker = waker;
        this.inbox = new MpscVarHandleArrayQueue<>(Math.max(2, 2 * shards));
    }

    /** Submits a round. A shard must not submit another until this one has finished. */
    void submit(CatchUpRound round) {
        if (!inbox.offer(round)) throw new IllegalStateException("more rounds than shards");
        waker.wake();
    }

    /** Keeps the view from before a compaction for a while. */
    void keep(MvccView view) {
        earlier.keep(view);
        waker.wake();
    }

    @Override
    public String name() {
        return "watch";
    }

    @Override
    public int doWork() {
        expiryNanos = earlier.expire();
        CatchUpRound round = inbox.poll();
        if (round == null) return 0;
        run(round);
        return 1;
    }

    private void run(CatchUpRound round) {
        MvccView newest = source.hold();
        MvccView before = earlier.hold(view -> round.needs(view, newest));
        CatchUpRound.Result result;
        try {
            result = new HistoryScan(before == null ? newest : before, newest, source, limits).run(round);
        } catch (RuntimeException unexpected) {
            if (StoreDamage.isFromStore(unexpected)) throw unexpected;
            // the shard must be notified, or it will never submit another round
            result = round.broken(unexpected);
        } finally {
            if (before != null) before.release();
            newest.release();
        }
        round.then().accept(result);
    }

    @Override
    public long nextDeadlineNanos() {
        return expiryNanos;
    }

    @Override
    public void onClose() {
        earlier.clear(true);
    }
}
