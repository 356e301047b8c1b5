package io.binnacle.mvcc.watch;

import io.binnacle.backend.StoreDamage;
import io.binnacle.io.Agent;
import io.binnacle.io.Clock;
import io.binnacle.io.Waker;
import io.binnacle.mvcc.MvccView;
import java.util.ArrayDeque;
import java.util.Queue;
import org.jctools.queues.varhandle.MpscVarHandleArrayQueue;

/**
 * The agent that reads the history that watchers missed. Each shard has at most one round pending, and each iteration
 * runs one round. The first starts immediately. After one round of each shard that had asked, the agent pauses for as
 * long as they took, so catch-up never takes more than half a thread away from synced watchers, and watchers that
 * arrive in the meantime share one read.
 */
final class WatchCatchUp implements Agent {

    final EarlierViews earlier;

    private final WatchSource source;
    private final WatchLimits limits;
    private final Clock clock;
    private final Waker waker;
    private final Queue<CatchUpRound> inbox;
    private final ArrayDeque<CatchUpRound> waiting = new ArrayDeque<>();
    /** How many of the waiting rounds run before the next pause. */
    private int due;

    private long begunNanos;
    private long notBeforeNanos;
    private boolean paused;
    private long expiryNanos = Long.MAX_VALUE;

    WatchCatchUp(WatchSource source, WatchLimits limits, Clock clock, Waker waker, int shards, EarlierViews earlier) {
        this.earlier = earlier;
        this.source = source;
        this.limits = limits;
        this.clock = clock;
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
        for (CatchUpRound round = inbox.poll(); round != null; round = inbox.poll()) waiting.add(round);
        if (waiting.isEmpty()) return 0;
        if (due == 0) {
            begunNanos = clock.nanoTime();
            if (paused && begunNanos - notBeforeNanos < 0) return 0;
            due = waiting.size();
        }
        run(waiting.remove());
        if (--due == 0) {
            long ended = clock.nanoTime();
            notBeforeNanos = ended + Math.max(limits.pauseNanos(), ended - begunNanos);
            paused = true;
        }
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
        return waiting.isEmpty() ? expiryNanos : notBeforeNanos;
    }

    @Override
    public void onClose() {
        earlier.clear(true);
    }
}
