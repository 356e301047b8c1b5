package io.binnacle.member.replication.cluster;

import io.binnacle.member.replication.ports.ApplyAccess;
import io.binnacle.member.state.commands.Lease;
import io.binnacle.rpc.Loop;
import java.util.concurrent.TimeUnit;

/** A wait with a timeout. It begins on an event loop, and ends there once: with {@code then} or with {@code late}. */
final class LoopWait {

    private static final long APPLY_NANOS_MAX = TimeUnit.SECONDS.toNanos(1);

    private final Loop.Timer timer;
    private Runnable withdrawal = () -> {};
    private boolean over;

    private LoopWait(Loop loop, long limitNanos, Runnable late) {
        this.timer = loop.schedule(() -> end(late), limitNanos);
    }

    /** Waits until this member has applied every entry it knows to be committed. Times out on a lagging member. */
    static void untilApplied(ApplyAccess applying, Loop loop, Runnable then, Runnable late) {
        if (applying.isCaughtUp()) {
            then.run();
            return;
        }
        LoopWait wait = new LoopWait(loop, APPLY_NANOS_MAX, late);
        boolean taken = applying.whenCaughtUp(() -> loop.execute(() -> wait.end(then)));
        if (!taken) wait.end(late); // too backlogged to catch up in time
    }

    /**
     * Waits until an expired lease is revoked or another member becomes responsible for it. That may never happen, for
     * example while a corrupted database blocks all writes.
     */
    static void untilRevoked(Lease lease, Loop loop, long limitNanos, Runnable then, Runnable late) {
        LoopWait wait = new LoopWait(loop, limitNanos, late);
        wait.withdrawal = lease.whenEnded(() -> loop.execute(() -> wait.end(then)));
    }

    private void end(Runnable outcome) {
        if (over) return;
        over = true;
        timer.cancel();
        withdrawal.run();
        outcome.run();
    }
}
